import js from "@eslint/js";
import { defineConfig, globalIgnores } from "eslint/config";
import globals from "globals";

// pveforensics/report/scripts.py links the modules of a page, and understands no other form of import or export.
const UNLINKABLE = [
  "ImportDefaultSpecifier",
  "ImportNamespaceSpecifier",
  "ImportExpression",
  "ExportDefaultDeclaration",
  "ExportAllDeclaration",
  "ExportSpecifier",
  "ExportNamedDeclaration > VariableDeclaration[kind!='const']",
  "ExportNamedDeclaration > VariableDeclaration > VariableDeclarator[id.type!='Identifier']",
];
const MARKUP = ["innerHTML", "insertAdjacentHTML", "setHTMLUnsafe", "write"];

export default defineConfig([
  globalIgnores([".venv/", "build/", "dist/"]),
  js.configs.recommended,
  {
    rules: {
      "complexity": ["error", 15],
      "eqeqeq": "error",
      "max-lines": ["error", 300],
      "no-else-return": "error",
      "no-nested-ternary": "error",
      "no-shadow": "error",
      "no-var": "error",
      "one-var": ["error", "never"],
      "prefer-const": "error",
    },
  },
  {
    files: ["reports/templates/**"],
    rules: {
      "no-restricted-syntax": ["error", ...UNLINKABLE],
      "no-restricted-properties": ["error", ...MARKUP.map(property => ({ property, message: "Text stays text." }))],
    },
  },
  {
    files: ["reports/templates/**"],
    ignores: ["reports/templates/scripts/logic/**"],
    languageOptions: { globals: globals.browser },
  },
  {
    files: ["reports/templates/scripts/logic/**"],
    languageOptions: { globals: globals["shared-node-browser"] },
    rules: { "no-restricted-imports": ["error", { patterns: ["../*"] }] },
  },
  { files: ["tests/**"], languageOptions: { globals: { ...globals.node, ...globals.browser } } },
]);
