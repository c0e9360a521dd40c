// Decides which cautions and protecting steps of a repair must stay as they are, because a step needs them.

/**
 * A caution or a step of the analysis, in the order of the page.
 * @typedef {object} RepairPart
 * @property {string} key
 * @property {string} repair Empty for a caution about all repairs, and for a step outside of them.
 * @property {boolean} isCaution
 * @property {boolean} changes Whether it is a step that changes the system.
 * @property {string} guards Whose later changes it makes safe: "repair" for those of its own, "all", or "".
 */

/** @param {RepairPart[]} parts @param {RepairPart} guard */
function stepsGuardedBy(parts, guard) {
  const isOwn = (/** @type {RepairPart} */ part) => part.repair === guard.repair;
  if (guard.isCaution) return parts.filter(part => !part.isCaution && (!guard.repair || isOwn(part)));
  const later = parts.slice(parts.indexOf(guard) + 1).filter(part => part.changes);
  return guard.guards === "all" ? later : later.filter(part => guard.guards === "repair" && isOwn(part));
}

/**
 * Returns the keys of the parts that cannot be reworded or removed, even if they are among the `unwanted` ones.
 * @param {RepairPart[]} parts @param {Set<string>} unwanted
 */
export function findNeededGuards(parts, unwanted) {
  /** @type {Set<string>} */
  const needed = new Set();
  const stays = (/** @type {RepairPart} */ part) => needed.has(part.key) || !unwanted.has(part.key);
  // A needed step can need earlier ones in turn, and any step needs its cautions.
  const steps = parts.filter(part => !part.isCaution).reverse();
  for (const guard of [...steps, ...parts.filter(part => part.isCaution)]) {
    if (stepsGuardedBy(parts, guard).some(stays)) needed.add(guard.key);
  }
  return needed;
}
