// The script of the pages of `compare`, `fleet` and `whatif`.
import { one } from "./dom.js";
import { copyText } from "./page/clipboard.js";
import { followLinksIntoFolds } from "./page/folds.js";
import { setUpTools } from "./page/tools.js";

setUpTools(one(document, "main"), () => copyText(one(document, "#ticket").textContent));
followLinksIntoFolds();
