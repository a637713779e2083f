// The globals beyond ECMAScript that a server may use, and errors for those that would break replay.

import { fail, show } from "./errors.js"

const MOST_LINES = 100
const LONGEST_LINE = 1000

/** The console output of the current event. @type {string[]} */
export const printed = []

/** @type {(value: unknown) => string} */
const plain = value => (typeof value === "string" ? value : show(value))

/** @type {(...values: unknown[]) => void} */
const print = (...values) => {
  if (printed.length > MOST_LINES) return
  const fill = (/** @type {string} */ sign) => (sign === "%%" ? "%" : values.length < 2 ? sign : plain(values.splice(1, 1)[0]))
  if (typeof values[0] === "string" && values.length > 1) values[0] = values[0].replace(/%[sdifoOj%]/g, fill)
  for (const line of values.map(plain).join(" ").split("\n", MOST_LINES + 1 - printed.length)) {
    const text = line.length > LONGEST_LINE ? `${line.slice(0, LONGEST_LINE)}…` : line
    printed.push(printed.length < MOST_LINES ? text.toWellFormed().replaceAll("\0", " ") : `(more than ${MOST_LINES} lines in one event; the rest is omitted)`)
  }
}

/** @type {(value: any, seen?: Map<unknown, unknown>) => any} */
export const clone = (value, seen = new Map()) => {
  if (typeof value !== "object" || value === null) return value
  if (seen.has(value)) return seen.get(value)
  if (value.BYTES_PER_ELEMENT || value instanceof ArrayBuffer) return value.slice(0)
  if (value instanceof RegExp) return new RegExp(value)
  /** @type {any} */
  const copy = Array.isArray(value) ? [] : value instanceof Set ? new Set() : value instanceof Map ? new Map() : {}
  seen.set(value, copy)
  if (value instanceof Set) value.forEach(it => copy.add(clone(it, seen)))
  else if (value instanceof Map) value.forEach((it, key) => copy.set(clone(key, seen), clone(it, seen)))
  else for (const key of Object.keys(value)) copy[key] = clone(value[key], seen)
  return copy
}

/** @type {(kind: string, name: string, fix: string) => () => never} */
const unavailable = (kind, name, fix) => function () {
  fail(kind, `${name} is not available, because a run must be repeatable. ${fix}`, name.split(".").at(-1))
}
const USE_TIMERS = "Use restartElectionTimer() and the heartbeat() handler."
const clock = unavailable("error", "Date", `${USE_TIMERS} Console output already has the simulated time.`)

// One build of QuickJS has each of these, and the other does not.
for (const name of ["WeakRef", "FinalizationRegistry", "Atomics", "DOMException"]) Reflect.deleteProperty(globalThis, name)
Math.random = unavailable("random", "Math.random", "restartElectionTimer() draws a random election timeout.")
Promise.prototype.then = () => fail("async", "Promise callbacks never run. Do the work in the handler itself.", "then")

/** @type {(names: readonly string[], value: unknown) => object} */
const each = (names, value) => Object.fromEntries(names.map(name => [name, value]))

Object.assign(globalThis, {
  each,
  console: {
    ...each(["log", "info", "debug", "warn", "error", "trace", "dir", "table", "group"], print),
    groupEnd() {},
    assert: (/** @type {unknown} */ holds, /** @type {unknown[]} */ ...values) => holds || print("Assertion failed:", ...values),
  },
  structuredClone: (/** @type {unknown} */ value) => clone(value),
  Date: Object.assign(clock, { now: clock, parse: clock, UTC: clock }),
  performance: { now: unavailable("error", "performance.now", USE_TIMERS) },
  ...Object.fromEntries(["setTimeout", "setInterval", "clearTimeout", "clearInterval", "queueMicrotask"].map(name => [name, unavailable("error", name, USE_TIMERS)])),
  require: unavailable("error", "require", "Put all code into one file."),
})
