// The world around somebody's server: it calls the functions of the server, checks what they leave
// behind, and tells the host. Whatever would fail in silence is refused here, with its correction.
"use strict";
(() => {
  const HANDLERS = ["everyMessage", "electionTimeout", "requestVote", "requestVoteReply", "command",
    "heartbeat", "appendEntries", "appendEntriesReply"]
  const ROLES = ["follower", "candidate", "leader"]
  const FIELDS = ["currentTerm", "votedFor", "log", "role", "commitIndex", "votes", "nextIndex", "matchIndex"]
  const FIELDS_OF = {
    requestVote: { term: "number", lastLogIndex: "number", lastLogTerm: "number" },
    appendEntries: { term: "number", prevLogIndex: "number", prevLogTerm: "number", entries: "array", leaderCommit: "number" },
  }
  const REPLIES = { requestVote: "voteGranted", appendEntries: "success" }

  let methods, disk, memory, declared, given, self, sends, timer

  const fail = (kind, text, near) => {
    throw Object.assign(new Error(text), { fault: kind, near })
  }
  const show = value => {
    if (typeof value === "string") return `"${value}"`
    if (typeof value === "function") return "a function"
    if (value instanceof Set || value instanceof Map) return `a ${value.constructor.name}`
    const text = JSON.stringify(value)
    return text === undefined || Number.isNaN(value) ? String(value) : text
  }
  const distance = (a, b) => {
    let row = Array.from({ length: b.length + 1 }, (_, i) => i)
    for (let i = 1; i <= a.length; i++) {
      const next = [i]
      for (let j = 1; j <= b.length; j++) {
        next[j] = Math.min(row[j] + 1, next[j - 1] + 1, row[j - 1] + (a[i - 1] === b[j - 1] ? 0 : 1))
      }
      row = next
    }
    return row[b.length]
  }
  const nearest = (word, words) => {
    const far = other => distance(word.toLowerCase(), other.toLowerCase())
    const best = words.slice().sort((a, b) => far(a) - far(b))[0]
    return best !== undefined && far(best) <= Math.max(1, best.length / 3) ? best : undefined
  }
  const meant = (word, words) => {
    const best = nearest(word, words)
    return best === undefined ? `Expected one of ${words.join(", ")}.` : `Did you mean \`${best}\`?`
  }

  const isTerm = value => Number.isSafeInteger(value) && value >= 0
  const isServer = name => self.others.includes(name) || name === self.id

  // The types of the fields, each with what is expected.
  const checkFields = () => {
    for (const name of Object.keys(self)) {
      if (!declared.has(name)) {
        fail("field", `A server has no \`${name}\`. ${meant(name, [...declared])} A field of your own needs a place in \`memory\` or \`disk\`.`, name)
      }
    }
    const wants = (name, is, expected) => {
      if (!is) fail("type", `\`${name}\`: expected ${expected}, found ${show(self[name])}.`, name)
    }
    wants("currentTerm", isTerm(self.currentTerm), "a whole number from 0 on")
    wants("votedFor", self.votedFor === null || isServer(self.votedFor), "null or the name of a server, such as \"S2\"")
    wants("role", ROLES.includes(self.role), "\"follower\", \"candidate\" or \"leader\"")
    wants("commitIndex", isTerm(self.commitIndex), "a whole number from 0 on")
    wants("log", Array.isArray(self.log) && self.log.length > 0, "an array that begins with { term: 0 }")
    if (self.role === "candidate" && self.votes !== undefined) {
      wants("votes", Array.isArray(self.votes) && self.votes.every(isServer), "an array of servers' names")
    }
    if (self.role === "leader") {
      for (const name of ["nextIndex", "matchIndex"]) {
        const all = self[name]
        const is = all && typeof all === "object" && self.others.every(peer => isTerm(all[peer]))
        wants(name, is, "a number for each of `this.others`, as `each(this.others, 0)` makes")
      }
    }
  }
  const checkEntries = (log, first) => {
    for (let i = first; i < log.length; i++) {
      const entry = log[i]
      if (!entry || !isTerm(entry.term)) fail("type", `log[${i}]: expected an entry with a \`term\`, found ${show(entry)}.`, "log")
      if (entry.command !== undefined && !given.has(entry.command)) {
        fail("type", `log[${i}]: expected a command that a client sent, found ${show(entry.command)}.`, "command")
      }
      Object.freeze(entry)
    }
  }

  globalThis.server = parts => {
    if (parts === null || typeof parts !== "object") fail("server", "server(…): expected an object with the parts of a server.")
    const { disk: onDisk = disk, memory: inMemory = memory, ...own } = parts
    for (const [name, value] of Object.entries(own)) {
      if (typeof value !== "function") fail("server", `\`${name}\`: expected a function, found ${show(value)}. Fields stand in \`disk\` or \`memory\`.`, name)
      const close = HANDLERS.find(it => it !== name && own[it] === undefined && distance(it.toLowerCase(), name.toLowerCase()) <= Math.max(1, it.length / 4))
      const isKnown = HANDLERS.includes(name) || (methods && name in methods)
      if (!isKnown && close) fail("handler", `Nothing calls \`${name}\`. Did you mean \`${close}\`?`, name)
      if (Object.prototype.toString.call(value) === "[object AsyncFunction]") {
        fail("async", `\`${name}\` is async, and nobody waits for it. Answer at once.`, name)
      }
    }
    const { log } = onDisk
    if (log !== undefined && !(Array.isArray(log) && log.length === 1 && log[0].term === 0)) {
      fail("type", `log: expected [{ term: 0 }], found ${show(log)}. The first entry of a client has index 1.`, "log")
    }
    ({ disk, memory } = { disk: onDisk, memory: inMemory })
    methods = { ...methods, ...own }
    declared = new Set([...FIELDS, ...Object.keys(disk), ...Object.keys(memory)])
    for (const name of ["currentTerm", "votedFor", "log"]) {
      if (!(name in disk) && !(name in memory)) fail("server", `\`${name}\` stands neither in \`disk\` nor in \`memory\`.`, "disk")
    }
  }
  globalThis.send = (to, kind, message) => {
    if (!self.others.includes(to)) {
      const why = to === self.id ? "a server sends nothing to itself" : `expected one of ${self.others.join(", ")}, found ${show(to)}`
      fail("send", `send(…): ${why}. \`for (const peer of this.others)\` names every other server.`, "send(")
    }
    const fields = FIELDS_OF[kind]
    if (!fields) fail("send", `send(…): there is no message ${show(kind)}. ${meant(String(kind), Object.keys(FIELDS_OF))}`, "send(")
    const full = { term: self.currentTerm, ...message }
    for (const [name, type] of Object.entries(fields)) {
      const is = type === "array" ? Array.isArray(full[name]) : isTerm(full[name])
      if (!is) {
        const other = Object.keys(full).find(it => !(it in fields) && nearest(it, [name]))
        const hint = other ? ` Did you mean it by \`${other}\`?` : ""
        fail("send", `${kind}: expected \`${name}\`, ${type === "array" ? "an array" : "a whole number"}, found ${show(full[name])}.${hint}`, "send(")
      }
    }
    const isVote = kind === "requestVote"
    sends.push([Number(to.slice(1)), isVote ? 0 : 1, full.term, isVote ? full.lastLogIndex : full.prevLogIndex,
      isVote ? full.lastLogTerm : full.prevLogTerm, isVote ? 0 : full.entries.length, isVote ? 0 : full.leaderCommit,
      JSON.stringify(full)])
  }
  globalThis.restartElectionTimer = () => { timer = true }
  globalThis.each = (names, value) => Object.fromEntries(names.map(name => [name, value]))

  const plain = {}
  for (const name of ["abs", "ceil", "floor", "max", "min", "round", "sign", "trunc"]) plain[name] = Math[name]
  plain.random = () => fail("random", "Math.random would make the run impossible to repeat. Each election timeout is a new one already: call restartElectionTimer().", "random")
  globalThis.Math = Object.freeze(plain)

  const number = name => (name ? Number(name.slice(1)) : 0)
  const people = new Map()
  const known = (id, servers) => {
    const key = `${id}/${servers}`
    if (!people.has(key)) {
      const all = Array.from({ length: servers }, (_, i) => `S${i + 1}`)
      const name = `S${id}`
      const parts = { id: name, others: Object.freeze(all.filter(it => it !== name)), servers }
      people.set(key, Object.freeze(Object.assign(Object.create(methods), parts)))
    }
    return people.get(key)
  }

  // The states stay here by their numbers. One that nobody else keeps is changed in place.
  const states = new Map()
  let last = 0
  given = new Set()
  const copied = value => {
    if (typeof value !== "object" || value === null || Object.isFrozen(value)) return value
    if (Array.isArray(value)) return value.map(copied)
    return Object.fromEntries(Object.entries(value).map(([key, it]) => [key, copied(it)]))
  }
  const begin = (id, servers, there) => {
    there.log.forEach(entry => given.add(entry.command))
    const state = Object.assign(Object.create(known(id, servers)), copied(disk), copied(memory))
    for (const key of Object.keys(disk)) if (there[key] !== undefined) state[key] = there[key]
    return state
  }
  const again = (id, servers, old) => {
    const state = Object.create(known(id, servers))
    for (const key of Object.keys(old)) state[key] = key === "log" ? old.log.slice() : copied(old[key])
    return state
  }

  globalThis.__free = ids => { for (const id of JSON.parse(ids)) states.delete(id) }
  globalThis.__state = id => JSON.stringify(states.get(id))
  globalThis.__disk = () => {
    for (const name of HANDLERS) if (typeof methods[name] !== "function") fail("server", `The server has no \`${name}\`.`)
    return Object.keys(disk).join("\n")
  }
  // A field that is read and never written is undefined, in silence. Another object's fields are its own.
  globalThis.__read = names => {
    const known = [...declared, ...Object.keys(methods), "id", "others", "servers"]
    for (const name of names.split("\n")) {
      const best = known.includes(name) ? undefined : nearest(name, known)
      if (best) fail("field", `A server has no \`${name}\`. Did you mean \`${best}\`?`, `this.${name}`)
    }
  }

  // The trail of one event, in a file whose statements begin with `__at(line)`.
  const MOST_STEPS = 1000
  let trail
  globalThis.__watch = field => { trail = { field, lines: [], changed: 0, knew: [] } }
  globalThis.__at = line => {
    if (!trail || MOST_STEPS < trail.lines.length) return
    const value = show(self[trail.field])
    if (value !== trail.value) trail.changed = trail.lines.at(-1) ?? 0
    trail.value = value
    trail.lines.push(line)
  }
  globalThis.__trail = () => {
    globalThis.__at(0)
    return [trail.changed, trail.lines.slice(0, -1).join(" "), ...trail.knew].join("\n")
  }
  const knew = args => {
    const fields = (prefix, of) => (typeof of === "object" ? Object.entries(of) : []).map(([name, value]) => `${prefix}${name} ${show(value)}`)
    return [`from ${show(args.at(-1))}`, ...fields("", args[0]), ...fields("asked.", args[1]), ...fields("this.", self)]
  }

  const list = parts => [parts.length, ...parts]
  globalThis.__event = event => {
    const [id, servers, state, isAlone, saved, kind, args] = JSON.parse(event)
    const old = states.get(state)
    self = !state ? begin(id, servers, saved) : isAlone ? old : again(id, servers, old)
    if (state && isAlone) states.delete(state)
    const before = self.log.slice()
    sends = []
    timer = false
    if (kind === "command") given.add(args[0])
    if (args[0]?.entries) args[0].entries.forEach(entry => given.add(entry.command))
    if (args[0]?.term !== undefined) self.everyMessage(args[0], args.at(-1))
    if (trail) trail.knew = knew(args)
    const reply = self[kind](...args)
    if (reply instanceof Promise) fail("async", `\`${kind}\` returned a Promise, and nobody waits for it. Answer at once.`, kind)
    const answers = REPLIES[kind]
    if (answers && typeof reply?.[answers] !== "boolean") {
      const hint = reply && Object.keys(reply).length ? `, found ${show(reply)}` : ", found no answer"
      fail("reply", `\`${kind}\`: expected \`return { ${answers}: true }\` or \`false\`${hint}.`, kind)
    }
    checkFields()
    const { log, role } = self
    let first = 0
    while (first < before.length && before[first] === log[first]) first++
    const isChanged = first < before.length || first < log.length
    if (first === 0) fail("type", "log[0] stands before the first entry, and stays { term: 0 }.", "log")
    if (isChanged) checkEntries(log, first)
    states.set(++last, self)
    return [
      ROLES.indexOf(role), self.currentTerm, number(self.votedFor), self.commitIndex, isChanged ? first : 0,
      list(isChanged ? log.slice(first).map(entry => [entry.term, entry.command ?? ""]) : []),
      list(role === "candidate" && self.votes ? self.votes.map(number) : []),
      list(role === "leader" ? self.others.map(peer => [number(peer), self.nextIndex[peer], self.matchIndex[peer]]) : []),
      list(sends), timer, list(answers ? [[reply[answers], JSON.stringify({ term: self.currentTerm, ...reply })]] : []), last,
    ].flat(2).join("\n")
  }
})()
