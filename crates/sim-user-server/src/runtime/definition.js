// `server({ … })`: checks the user's definition, and builds a server from it.
//
// The file is evaluated again each time a server starts, as in a process of its own. So top-level
// variables, closures and private fields belong to one server, and a crash resets them.

import { clone } from "./builtins.js"
import { distance, fail, nearest, show, unknown } from "./errors.js"

export const PERSISTENT = ["currentTerm", "votedFor", "log"]
const FIELDS = [...PERSISTENT, "role", "commitIndex", "votes", "nextIndex", "matchIndex"]
const GIVEN = ["id", "others", "servers"]
const EXAMPLE = "server({ requestVote(message, from) { … } })"

/** The fields that a server may have. @type {string[]} */
let declared = []
/** The fields and functions. @type {string[]} */
let names = []
/** Absent properties that are no misspelling. @type {Set<string | symbol>} */
const harmless = new Set(["toJSON", "then"])
/** The undeclared fields that the current event has written. @type {string[]} */
export const undeclared = []

/** @type {(self: object, name: string | symbol, value: unknown) => boolean} */
const defineField = (self, name, value) => Reflect.defineProperty(self, name, { value, writable: true, enumerable: true, configurable: true })

/** @type {(name: string) => never} */
export const rejectField = name => unknown("field", hint => `A server has no \`${name}\`. ${hint} Declare your own fields in \`memory\` or \`disk\`.`, name, declared)

/** The end of every server's prototype chain. Only accesses to absent properties reach it. */
const guard = new Proxy({}, {
  get(target, name) {
    if (typeof name === "string" && names.length && !harmless.has(name) && !(name in target)) {
      if (!names.includes(name) && nearest(name, names)) unknown("field", hint => `A server has no \`${name}\`. ${hint}`, name, names)
      harmless.add(name)
    }
    return Reflect.get(target, name)
  },
  set(_, name, value, self) {
    if (typeof name === "string" && !declared.includes(name)) undeclared.push(name)
    return defineField(self, name, value)
  },
})

/** The reference server, which supplies what the user leaves out. @type {any} */
let reference
/** The definition so far: each call of `server` inherits from the one before. @type {any} */
let latest = guard
/** Evaluates the user's file, and returns a function that evaluates a name in its scope. @type {(module: object) => () => any} */
let file

/** An object and its prototypes, as far as the user wrote them. @type {(object: any) => any[]} */
const layers = object => ([null, Object.prototype, reference].includes(object) ? [] : [object, ...layers(Object.getPrototypeOf(object))])

/** @type {(parts: any) => object} */
const server = parts => {
  if (typeof parts === "function") {
    const { disk, memory } = parts
    parts = Object.assign(parts.prototype ? new parts() : parts(), disk && { disk }, memory && { memory })
  }
  if (parts === null || typeof parts !== "object") fail("server", `server(…): expected an object or a class, found ${show(parts)}. Write ${EXAMPLE}.`)
  if (!Object.isExtensible(parts)) parts = Object.setPrototypeOf({ ...parts }, Object.getPrototypeOf(parts))
  if (!layers(latest).includes(layers(parts).at(-1))) Object.setPrototypeOf(layers(parts).at(-1), latest)
  reference ??= parts
  return (latest = parts)
}

/** The class that this name has at the top level of a file, if any. @type {(lookUp: (name: string) => unknown, name: string) => unknown} */
const classInFile = (lookUp, name) => {
  try {
    const value = lookUp(name)
    return typeof value === "function" ? value : undefined
  } catch {
    // The name is declared in an inner scope, or nowhere.
    return undefined
  }
}

const evaluate = () => {
  const empty = {}
  const module = { exports: empty }
  latest = reference
  const lookUp = file(module)()
  if (latest === reference && module.exports !== empty) server(module.exports)
  if (latest === reference) fail("server", `The file never calls \`server\`. Put your handlers inside ${EXAMPLE}.`)
  return { self: latest, findClass: (/** @type {string} */ name) => classInFile(lookUp, name) }
}

/** A server in its initial state, and the names of its fields on disk. @param {string} id @param {string[]} others */
export const instantiate = (id, others) => {
  const { self, findClass } = evaluate()
  const onDisk = Object.keys(self.disk)
  for (const place of ["disk", "memory"]) {
    const fields = self[place]
    for (const name of Object.keys(fields)) {
      if (fields !== reference[place]) defineField(self, name, fields[name])
      else if (!(name in self)) defineField(self, name, clone(fields[name]))
    }
    Object.defineProperty(self, place, { value: self, enumerable: false })
  }
  const values = [id, Object.seal(others.slice()), others.length + 1]
  GIVEN.forEach((name, i) => Object.defineProperty(self, name, { value: values[i], writable: false, enumerable: false }))
  return { self, findClass, onDisk }
}

/** @type {(name: string, value: unknown, written: string[], handlers: string[]) => void} */
const checkPart = (name, value, written, handlers) => {
  const isFunction = typeof value === "function"
  const isClose = (/** @type {string} */ it) => !written.includes(it) && distance(it, name) <= Math.max(1, it.length / 4)
  const close = name in reference ? undefined : (isFunction ? handlers : ["disk", "memory"]).find(isClose)
  if (close) fail("handler", `Nothing uses \`${name}\`. Did you mean \`${close}\`?`, name, `${name} ${close}`)
  if (handlers.includes(name) && !isFunction) fail("server", `\`${name}\`: expected a function, found ${show(value)}.`, name)
  if (Object.prototype.toString.call(value) === "[object AsyncFunction]") {
    fail("async", `\`${name}\` is async, and nobody waits for it. Remove \`async\`: replies arrive in handlers of their own.`, name)
  }
}

/**
 * Checks the definition. Returns three lines of names: the user's functions, the fields on disk, and
 * all fields and functions.
 * @param {string} text the names of the handlers
 */
const describe = text => {
  Object.preventExtensions(globalThis)
  const [{ self }, handlers] = [evaluate(), text.split(" ")]
  const parts = layers(self).flatMap(it => Object.entries(Object.getOwnPropertyDescriptors(it))).filter(([name]) => name !== "constructor")
  const written = parts.map(([name]) => name)
  const functions = parts.filter(([, it]) => typeof it.value === "function").map(([name]) => name)
  for (const [name, { value }] of parts) checkPart(name, value, written, handlers)
  if (!(functions.length ? functions : written).some(name => Object.hasOwn(reference, name))) {
    fail("server", `The server defines no handler, so none of its code would run. Expected some of ${handlers.join(", ")}; found ${functions.join(", ") || "none"}.`, functions[0] ?? "server(")
  }
  for (const place of ["disk", "memory"]) {
    if (typeof self[place] !== "object" || !self[place]) fail("server", `\`${place}\`: expected an object with fields, found ${show(self[place])}.`, place)
  }
  const fields = { ...self.disk, ...self.memory }
  for (const name of PERSISTENT) if (!(name in fields)) fail("server", `\`${name}\` is neither in \`disk\` nor in \`memory\`. Add it to \`disk\`.`, "disk")
  const { log } = instantiate("S1", []).self
  if (!(Array.isArray(log) && log.length === 1 && log[0]?.term === 0)) {
    fail("type", `log: expected [{ term: 0 }], found ${show(log)}. The first real entry has index 1.`, "log")
  }
  declared = [...new Set([...FIELDS, ...Object.keys(fields), ...written.filter(it => !functions.includes(it) && !(it in reference))])]
  names = [...declared, ...functions, ...Object.keys(reference), ...GIVEN]
  return [functions, Object.keys(self.disk), names].map(it => it.join(" ")).join("\n")
}

Object.assign(globalThis, { server, __describe: describe, __load: (/** @type {typeof file} */ it) => { file = it } })
