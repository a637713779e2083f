// The user's own persistent state as text: JSON, with tags for the values that JSON would lose.

import { fail, show } from "./errors.js"

/** @type {(value: any, depth: number) => unknown} */
const tagged = (value, depth) => {
  const type = typeof value
  if (value === null || type === "string" || type === "boolean" || Number.isFinite(value)) return value
  if (type === "undefined" || type === "number" || type === "bigint") return [type, String(value)]
  const name = Object.getPrototypeOf(value)?.constructor?.name ?? "Object"
  const inner = (/** @type {unknown} */ it) => tagged(it, depth + 1)
  if (depth > 20) fail("type", "A value on disk contains itself, or is nested more than 20 levels deep. Store plain data.", "disk")
  if (Array.isArray(value)) return ["Array", Array.from(value, inner)]
  if (value instanceof Set || value instanceof Map || value.BYTES_PER_ELEMENT) return [name, Array.from(value, inner)]
  if (type !== "object" || (name !== "Object" && /this\.#|\[native code\]/.test(String(value.constructor)))) {
    fail("type", `Cannot write ${type === "object" ? `a ${name}` : show(value)} to disk. Store data without functions or #private fields, or move it to \`memory\`.`, "disk")
  }
  return [name, Object.fromEntries(Object.entries(value).map(([key, it]) => [key, inner(it)]))]
}

/** @type {(value: unknown) => string} */
export const encode = value => JSON.stringify(tagged(value, 0))

/**
 * Rebuilds a value from parsed JSON. An untagged object is returned as it is.
 * @type {(value: any, lookUp: (name: string) => any) => any}
 */
export const decode = (value, lookUp) => {
  if (!Array.isArray(value)) return value
  const [tag, data] = value
  if (typeof data === "string") return tag === "number" ? Number(data) : tag === "bigint" ? BigInt(data) : undefined
  for (const key of Object.keys(data)) data[key] = decode(data[key], lookUp)
  if (tag === "Array" || tag === "Object") return data
  const Class = lookUp(`typeof ${tag || "undefined"} === "function" && ${tag || "false"}`)
  if (!Class) fail("type", `Cannot read a ${tag} from disk. Declare the class at the top level of the file.`, "disk")
  return Array.isArray(data) ? new Class(data) : Object.setPrototypeOf(data, Class.prototype)
}
