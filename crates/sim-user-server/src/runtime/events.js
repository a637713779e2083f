// Calls a handler, validates the state that it leaves, and reports to the host (`engine/report.rs`).
//
// This code runs once per event, so its normal path avoids closures and temporary objects.

import "./arrays.js"
import { printed } from "./builtins.js"
import { PERSISTENT, instantiate, rejectField, undeclared } from "./definition.js"
import { decode, encode } from "./disk.js"
import { fail, nearest, show, unknown } from "./errors.js"
import { LogTracker } from "./log.js"
import { beginTrail, noteValues, watched } from "./trail.js"

const { isSafeInteger } = Number
const { isArray } = Array
const { parse, stringify } = JSON
const ROLES = ["follower", "candidate", "leader"]
/** @type {Record<string, string[]>} */
const MESSAGES = {
  requestVote: ["term", "lastLogIndex", "lastLogTerm"],
  appendEntries: ["term", "prevLogIndex", "prevLogTerm", "entries", "leaderCommit"],
}

/**
 * @typedef {object} Process a running server
 * @property {any} self
 * @property {string[]} all the names of all servers
 * @property {string[]} others
 * @property {LogTracker} tracker
 * @property {string[]} extras the user's own fields on disk
 * @property {string} saved their values as the host knows them
 */

/** @type {Process[]} */
const processes = []
/** @type {Process} */
let current
/** The server whose handler is running. @type {any} */
let self
/** The report so far, one value per line. @type {unknown[]} */
let out = []
let restartsTimer = false
/** The number of requests that misdescribe the sender's state. */
let misleading = 0
/** The number of AppendEntries requests. */
let appends = 0

/** @type {(value: any) => boolean} */
const isIndex = value => isSafeInteger(value) && value >= 0
/** @type {(a: any, b: any) => boolean} */
const isSameEntry = (a, b) => a === b || (a?.term === b?.term && stringify(a?.command ?? null) === stringify(b?.command ?? null))
/** @type {(name: string, expected: string) => never} */
const wrongType = (name, expected) => fail("type", `\`${name}\`: expected ${expected}, found ${show(self[name])}.`, name)

/** @type {(kind: string, message: any) => void} */
const rejectMessage = (kind, message) => {
  const fields = MESSAGES[kind]
  const name = fields.find(it => !(it === "entries" ? isArray : isIndex)(message[it])) ?? ""
  const other = Object.keys(message).find(it => !fields.includes(it) && nearest(it, [name]))
  const hint = other ? ` Rename \`${other}\`.` : ""
  fail("send", `${kind}: expected \`${name}\`, ${name === "entries" ? "an array" : "a whole number"}, found ${show(message[name])}.${hint}`, "send(")
}

/** @type {(to: string, kind: string, fields: object) => void} */
const send = (to, kind, fields) => {
  if (!self) fail("send", "send(…) works only inside a handler.", "send(")
  const receiver = current.all.indexOf(to) + 1
  if (!receiver || to === self.id) {
    const why = receiver ? "a server sends nothing to itself" : `expected one of ${current.others.join(", ")}, found ${show(to)}`
    fail("send", `send(…): ${why}. \`for (const peer of this.others)\` visits every other server.`, "send(")
  }
  /** @type {any} */
  const message = { term: self.currentTerm, ...fields }
  const { term } = message
  const { log } = self
  if (kind === "appendEntries") {
    const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message
    if (!(isIndex(term) && isIndex(prevLogIndex) && isIndex(prevLogTerm) && isArray(entries) && isIndex(leaderCommit))) rejectMessage(kind, message)
    let isTrue = log[prevLogIndex]?.term === prevLogTerm && leaderCommit <= self.commitIndex
    for (let i = 0; isTrue && i < entries.length; i++) isTrue = isSameEntry(entries[i], log[prevLogIndex + 1 + i])
    if (!isTrue) misleading++
    appends++
    out.push("append", receiver, term, prevLogIndex, prevLogTerm, stringify(message), entries.length, leaderCommit)
  } else if (kind === "requestVote") {
    const { lastLogIndex, lastLogTerm } = message
    if (!(isIndex(term) && isIndex(lastLogIndex) && isIndex(lastLogTerm))) rejectMessage(kind, message)
    if (lastLogIndex !== log.length - 1 || lastLogTerm !== log[lastLogIndex]?.term) misleading++
    out.push("vote", receiver, term, lastLogIndex, lastLogTerm, stringify(message))
  } else {
    const text = `send(…): there is no message ${show(kind)}.`
    if (/Re(ply|sponse)$/.test(kind)) fail("send", `${text} A handler returns its reply.`, "send(")
    unknown("send", meant => `${text} ${meant}`, String(kind), Object.keys(MESSAGES), "send(")
  }
}

/** @type {(handler: string, field: string, reply: any) => void} */
const reportReply = (handler, field, reply) => {
  const answer = reply?.[field]
  if (typeof answer !== "boolean") {
    fail("reply", `\`${handler}\`: expected \`return { ${field}: true }\` or \`false\`, found ${reply === undefined ? "no answer" : show(reply)}.`, handler)
  }
  out.push("reply", answer, stringify({ term: self.currentTerm, ...reply }))
}

/** Reports `votes` if it is a collection of servers. It is only displayed, so any other form is fine. */
const reportVotes = () => {
  const { votes } = self
  if (typeof votes !== "object" || votes === null) return
  const { all } = current
  const start = out.push("votes", 0)
  for (let i = 0; i < all.length; i++) {
    const name = all[i]
    const hasVoted = isArray(votes) ? votes.includes(name) : votes instanceof Set ? votes.has(name) : votes instanceof Map ? votes.get(name) : votes[name]
    if (hasVoted === true) out[start - 1] = out.push(i + 1) - start
  }
}

/** Reports `nextIndex` or `matchIndex`; an absent value is an empty line. @param {string} name */
const reportPeers = name => {
  const all = self[name]
  const isMap = all instanceof Map
  const { others } = current
  out.push(name, others.length)
  for (let i = 0; i < others.length; i++) {
    const value = isMap ? all.get(others[i]) : all?.[others[i]]
    if (!(isSafeInteger(value) && value >= 0) && value !== undefined) wrongType(name, "a whole number for each of `this.others`, as `each(this.others, 0)` makes")
    out.push(value)
  }
}

/** Reports the entries that were added or replaced. @param {any[]} log @param {boolean} keepsLeading */
const reportLog = (log, keepsLeading) => {
  const { tracker } = current
  const { reported } = tracker
  const known = reported.length
  const replaced = tracker.firstChange(log)
  let first = replaced
  if (first === known && first === log.length) return
  // A copy of the whole log, or of a leader's entry, overwrites nothing.
  if (first === 0 || keepsLeading) while (first < known && isSameEntry(reported[first], log[first])) Object.freeze(log[first++])
  if (first === 0) fail("type", "log[0] is the placeholder before the first entry, and must stay { term: 0 }.", "log")
  tracker.update(log, replaced)
  if (first === known && first === log.length) return
  out.push("log", first, log.length - first)
  for (let i = first; i < log.length; i++) {
    const entry = Object.freeze(log[i])
    if (!entry || !isIndex(entry.term)) fail("type", `log[${i}]: expected an entry with a \`term\`, found ${show(entry)}.`, "log")
    const { command } = entry
    const isText = typeof command === "string" && !command.includes("\n")
    const isPlain = entry.constructor === Object && Object.keys(entry).length === ("command" in entry ? 2 : 1) && (isText || command === undefined)
    out.push(entry.term, isText ? command : "", isPlain ? "" : encode(entry))
  }
}

const encodeExtras = () => encode(Object.fromEntries(current.extras.map(name => [name, self[name]])))

/** Starts a server with the contents of its disk. @param {string} text */
const start = text => {
  const [slot, number, count, disk] = parse(text)
  const all = []
  for (let i = 1; i <= count; i++) all.push(`S${i}`)
  const others = all.toSpliced(number - 1, 1)
  self = undefined
  printed.length = 0
  const { self: started, findClass, onDisk } = instantiate(all[number - 1], others)
  for (const name of ["currentTerm", "votedFor"]) if (onDisk.includes(name)) started[name] = disk[name]
  if (Object.isFrozen(started.log)) started.log = started.log.slice()
  for (const entry of disk.log) started.log.push(Object.freeze(decode(entry, findClass)))
  Object.assign(started, decode(disk.extras, findClass))
  // A server always starts as a follower (§5.2).
  const extras = onDisk.filter(name => name !== "role" && !PERSISTENT.includes(name))
  processes[slot] = { self: started, all, others, tracker: new LogTracker(started.log), extras, saved: "" }
  undeclared.length = 0
}

/** The watched value: a field, the log entry at an index, or the number of misleading or of AppendEntries requests. */
const readWatched = () => {
  const name = String(watched)
  return name === "request" ? misleading : name === "appendEntries" ? appends : name in self ? self[name] : self.log?.[name]
}

/** @param {string} text */
const event = text => {
  const parsed = parse(text)
  const handler = parsed[1]
  const args = parsed[2]
  current = processes[parsed[0]]
  self = current.self
  out = []
  restartsTimer = false
  misleading = 0
  const led = self.role === "leader"
  if (watched) beginTrail(readWatched)
  if (args.length > 1) self.everyMessage(args[0], args[args.length - 1])
  if (watched) noteValues(self, args)
  const reply = self[handler].apply(self, args)
  if (reply !== undefined && reply instanceof Promise) fail("async", `\`${handler}\` returned a Promise, and nobody waits for it. Return the result itself.`, handler)
  if (handler === "appendEntries") reportReply(handler, "success", reply)
  else if (handler === "requestVote") reportReply(handler, "voteGranted", reply)

  if (undeclared.length) rejectField(undeclared[0])
  const { currentTerm, votedFor, commitIndex, log } = self
  const role = ROLES.indexOf(self.role)
  const vote = current.all.indexOf(votedFor) + 1
  if (!isIndex(currentTerm)) wrongType("currentTerm", "a whole number from 0 on")
  if (!vote && votedFor != null) wrongType("votedFor", 'null or the name of a server, such as "S2"')
  if (role < 0) wrongType("role", '"follower", "candidate" or "leader"')
  if (!isIndex(commitIndex)) wrongType("commitIndex", "a whole number from 0 on")
  if (!isArray(log) || !log.length) wrongType("log", "an array that begins with { term: 0 }")
  if (role && !led) reportVotes()
  if (role === 2) {
    reportPeers("nextIndex")
    reportPeers("matchIndex")
  }
  if (handler === "command" && current.tracker.reported.length < log.length) checkCommand(log, args[0])
  reportLog(log, led && role === 2)
  current.tracker.watch(self)
  if (current.extras.length && current.saved !== (current.saved = encodeExtras())) out.push("disk", current.saved)
  if (misleading) out.push("misleading")
  if (printed.length) out.push("console", printed.length, ...printed.splice(0))
  out.push("state", role, currentTerm, vote, commitIndex, restartsTimer)
  return out.join("\n")
}

/** @type {(log: any[], command: string) => void} */
const checkCommand = (log, command) => {
  const added = log.slice(current.tracker.reported.length)
  if (added.every(it => isIndex(it?.term) && it.command !== command)) {
    fail("type", `log[${log.length - 1}]: expected { term, command } with the client's command unchanged, found ${show(added.at(-1))}.`, "command")
  }
}

Object.assign(globalThis, {
  send,
  restartElectionTimer: () => { restartsTimer = true },
  __start: start,
  __event: event,
  /** Returns the console output of an event that threw, and forgets that event. */
  __abort() {
    out = []
    undeclared.length = 0
    return printed.splice(0).join("\n")
  },
})
