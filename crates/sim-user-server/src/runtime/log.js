// Finds the first entry that an event has changed, without reading a long log in full.
//
// A short log is compared entry by entry. A long one is wrapped in a Proxy that notes the lowest index written. The
// user may still hold the plain array, so the last entries are always compared too.

/** The length from which a log is wrapped. Below it, comparing is cheaper than the Proxy. */
const MIN_WRAPPED = 128
/** The number of events for which a log must remain the same array. Copying a Proxy is slow. */
const MIN_EVENTS = 16
/** The number of last entries that are always compared. */
const TAIL = 4

export class LogTracker {
  /** The log after the last event. @type {any[] | undefined} */
  current
  /** The number of events after which it has been the same array. */
  events = 0
  isWrapped = false
  /** The lowest index that was written through the Proxy since the last event. */
  written = Infinity

  /** @param {any[]} log */
  constructor(log) {
    /** The log as the host knows it. */
    this.reported = Array.from(log)
  }

  /** The first index at which `log` has another entry than the reported one. @param {any[]} log */
  firstChange(log) {
    const { reported } = this
    const known = reported.length
    let first = 0
    if (this.isWrapped && log === this.current) {
      const tail = Math.min(this.written, known) - TAIL
      if (tail > 0 && reported[tail] === log[tail]) first = tail
    }
    this.written = Infinity
    while (first < known && reported[first] === log[first]) first++
    return first
  }

  /** Takes the entries from `first` on as reported. @param {any[]} log @param {number} first */
  update(log, first) {
    const { reported } = this
    reported.length = first
    for (let i = first; i < log.length; i++) reported.push(log[i])
  }

  /** Wraps the server's log once it is long, unless a getter hides where it is stored. @param {any} self */
  watch(self) {
    const { log } = self
    if (log !== this.current) {
      this.current = log
      this.events = 0
      this.isWrapped = false
    }
    if (this.isWrapped || log.length < MIN_WRAPPED || ++this.events < MIN_EVENTS) return
    if (!Object.getOwnPropertyDescriptor(self, "log")?.writable) return
    /** @type {(key: string | symbol, value?: unknown) => void} */
    const note = (key, value) => {
      const index = key === "length" ? Number(value) : typeof key === "string" ? Number(key) : NaN
      if (index < this.written) this.written = index
    }
    self.log = this.current = new Proxy(log, {
      set: (array, key, value) => (note(key, value), Reflect.set(array, key, value)),
      defineProperty: (array, key, property) => (note(key, property.value), Reflect.defineProperty(array, key, property)),
      deleteProperty: (array, key) => (note(key), Reflect.deleteProperty(array, key)),
    })
    this.isWrapped = true
  }
}
