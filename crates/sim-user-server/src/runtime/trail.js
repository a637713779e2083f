// The statements that one event runs, in a copy of the file with `__at(line)` before each of them.

import { show } from "./errors.js"

const MOST_STEPS = 5000

/** @typedef {{ line: number, returns: boolean, isFirst: boolean }} Frame the current statement of a call */

class Trail {
  /** @type {number[]} */
  lines = []
  /** @type {Frame[]} */
  frames = []
  /** The last line that changed the watched value. */
  changed = 0

  /** @param {() => unknown} read the watched value @param {string[]} knew */
  constructor(read, knew) {
    this.read = read
    this.knew = knew
    this.value = show(read())
  }

  /** Attributes a change to the last statement; if that only returned a value, to its caller. */
  compare() {
    const value = show(this.read())
    // The helper that sends a request is right in itself; the handler decided to call it.
    const frame = watched === "appendEntries" ? this.frames.find(Boolean) : this.frames.findLast(it => it && !it.returns)
    if (value !== this.value) this.changed = (frame ?? this.frames.at(-1))?.line ?? 0
    this.value = value
  }

  /** @param {number} line @param {boolean} returns */
  at(line, returns) {
    if (this.lines.length > MOST_STEPS) return
    this.compare()
    const depth = String(new Error().stack).split("server.js").length
    const isFirst = !this.frames[depth] || this.frames[depth].returns
    this.frames.length = depth
    this.frames.push({ line, returns, isFirst })
    this.lines.push(line)
  }

  /** The line that changed the value, the lines that ran, and the values before the event. */
  report() {
    this.compare()
    // A helper that only builds the reply decides nothing.
    const last = this.frames.findLast(it => it && !(it.returns && it.isFirst))?.line
    if (last && last !== this.lines.at(-1)) this.lines.push(last)
    return [this.changed, this.lines.join(" "), ...this.knew].join("\n")
  }
}

/** The field to watch in the next event. @type {string | undefined} */
export let watched
/** @type {Trail | undefined} */
let trail

/** Runs `work` without recording: reading a field may call the user's getter. @type {<T>(work: (paused: Trail | undefined) => T) => T} */
const unrecorded = work => {
  const paused = trail
  trail = undefined
  const result = work(paused)
  trail = paused
  return result
}

/** Begins to record an event. @type {(read: () => unknown) => void} */
export const beginTrail = read => { trail = unrecorded(() => new Trail(read, [])) }

/** Records the values that the handler sees. @type {(self: object, args: unknown[]) => void} */
export const noteValues = (self, args) => unrecorded(paused => {
  /** @type {(prefix: string, of: unknown) => string[]} */
  const fields = (prefix, of) => Object.entries(typeof of === "object" && of ? of : {})
    .filter(([, value]) => typeof value !== "function").map(([name, value]) => `${prefix}${name} ${show(value)}`)
  paused?.knew.push(`${args.length === 1 ? "command" : "from"} ${show(args.at(-1))}`, ...fields("", args[0]), ...fields("asked.", args[1]), ...fields("this.", self))
})

Object.assign(globalThis, {
  __watch(/** @type {string} */ field) {
    watched = field
    Object.assign(Error, { stackTraceLimit: 60 })
  },
  __at(/** @type {number} */ line, /** @type {boolean} */ returns) {
    if (trail) unrecorded(it => it?.at(line, returns))
  },
  __trail: () => unrecorded(it => it?.report() ?? ""),
})
