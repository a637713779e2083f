// A correct server: a new leader waits for its first heartbeat, starts at index 1, and names its no-op.
export const NOOP = { type: "no-op" }

server({
  lead() {
    this.role = "leader"
    this.nextIndex = each(this.others, 1)
    this.matchIndex = each(this.others, 0)
    this.log.push({ term: this.currentTerm, command: this.currentTerm % 2 ? NOOP : "noop" })
  },
})
