// The user's own persistent state as text: JSON, with tags for the values that JSON would lose.
//
// A value that JSON has stays as it is. Any other is `[tag, data]`:
//
//   undefined, NaN, 1n                     ["undefined", "undefined"], ["number", "NaN"], ["bigint", "1"]
//   an array, a Set, a Map, a typed array  its class, and the list of its elements
//   any other object                       its class, and an object with its fields

import { fail, show } from "./errors.js"

/** The limit of nesting, which also ends a value that contains itself. */
const MAX_DISK_DEPTH = 20

/** @type {(value: any) => string} */
const classNameOf = value => Object.getPrototypeOf(value)?.constructor?.name ?? "Object"

/** True for what its constructor rebuilds from a list of elements. @type {(value: any) => boolean} */
const isCollection = value => value instanceof Set || value instanceof Map || Boolean(value.BYTES_PER_ELEMENT)

/** True for a function, and for an object whose fields are not all of its state. @type {(value: any) => boolean} */
const hasHiddenState = value => {
  if (typeof value !== "object") return true
  if (classNameOf(value) === "Object") return false

  const source = String(value.constructor)
  return source.includes("this.#") || source.includes("[native code]")
}

/** @type {(value: any, depth: number) => unknown} */
const addTags = (value, depth) => {
  const type = typeof value
  if (value === null || type === "string" || type === "boolean" || Number.isFinite(value)) return value
  if (type === "undefined" || type === "number" || type === "bigint") return [type, String(value)]

  if (depth > MAX_DISK_DEPTH) {
    fail("type", `A value on disk contains itself, or is nested more than ${MAX_DISK_DEPTH} levels deep. Store plain data.`, "disk")
  }

  if (Array.isArray(value) || isCollection(value)) {
    const tag = Array.isArray(value) ? "Array" : classNameOf(value)
    return [tag, Array.from(value, element => addTags(element, depth + 1))]
  }

  if (hasHiddenState(value)) {
    const found = type === "object" ? `a ${classNameOf(value)}` : show(value)
    fail("type", `Cannot write ${found} to disk. Store data without functions or #private fields, or move it to \`memory\`.`, "disk")
  }

  const fields = Object.entries(value).map(([key, field]) => [key, addTags(field, depth + 1)])
  return [classNameOf(value), Object.fromEntries(fields)]
}

/** @type {(value: unknown) => string} */
export const encode = value => JSON.stringify(addTags(value, 0))

/** @type {(tag: string, text: string) => number | bigint | undefined} */
const decodePrimitive = (tag, text) => {
  if (tag === "number") return Number(text)
  if (tag === "bigint") return BigInt(text)
  return undefined
}

/**
 * Rebuilds a value from parsed JSON. An untagged object is returned as it is.
 * @type {(value: any, findClass: (name: string) => any) => any}
 */
export const decode = (value, findClass) => {
  if (!Array.isArray(value)) return value

  const [tag, data] = value
  if (typeof data === "string") return decodePrimitive(tag, data)

  for (const key of Object.keys(data)) data[key] = decode(data[key], findClass)
  if (tag === "Array" || tag === "Object") return data

  const Class = findClass(tag)
  if (!Class) fail("type", `Cannot read a ${tag} from disk. Declare the class at the top level of the file.`, "disk")
  if (Array.isArray(data)) return new Class(data)
  return Object.setPrototypeOf(data, Class.prototype)
}
