// The limit of steps inside the methods of arrays.
//
// QuickJS cannot be interrupted inside most of them, and one wrong index makes an array billions of holes long.
// So a method first takes steps in proportion to the length, during which the engine's limit applies.

/** The length up to which a method is fast enough to count as one step. */
const SHORT_LENGTH = 1 << 16
const ELEMENTS_PER_STEP = 8

/** @type {(list: any) => void} */
const takeSteps = list => {
  for (let left = Number(list?.length); left > SHORT_LENGTH; ) left -= ELEMENTS_PER_STEP
}

for (const name of [
  "concat", "copyWithin", "fill", "flat", "flatMap", "join", "lastIndexOf", "reduce", "reduceRight", "reverse",
  "shift", "slice", "sort", "splice", "toLocaleString", "unshift",
]) {
  const method = Reflect.get(Array.prototype, name)
  /** @type {(this: any, ...values: any[]) => unknown} */
  const limited = function (...values) {
    if (this?.length > SHORT_LENGTH) takeSteps(this)
    // These two also visit the elements of other arrays.
    if (name === "concat") values.filter(Array.isArray).forEach(takeSteps)
    if (name === "flat") Object.values(this).filter(Array.isArray).forEach(takeSteps)
    return method.apply(this, values)
  }
  Reflect.set(Array.prototype, name, limited)
}
