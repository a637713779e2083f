// Errors that tell the user what was expected and how to fix it.

/**
 * Throws an error for the host.
 * @param {string} kind
 * @param {string} text
 * @param {string} [near] a word in the line of the mistake
 * @param {string} [correction] a misspelt word and the intended one, with a space between them
 * @returns {never}
 */
export function fail(kind, text, near, correction) {
  throw Object.assign(new Error(text), { fault: kind, near, correction })
}

/** A value in one line, as JSON where that is faithful. @type {(value: any, depth?: number) => string} */
export const show = (value, depth = 0) => {
  if (typeof value === "string") return JSON.stringify(value)
  if (typeof value === "function") return "a function"
  if (typeof value !== "object" || value === null || value instanceof Error || value instanceof RegExp) return String(value)
  if (depth > 4) return "…"
  const inner = (/** @type {unknown} */ it) => show(it, depth + 1)
  if (Array.isArray(value)) return `[${value.map(inner)}]`
  if (value instanceof Set) return `Set {${[...value].map(inner)}}`
  if (value instanceof Map) return `Map {${[...value].map(pair => pair.map(inner).join(" => "))}}`
  const fields = Object.entries(value).filter(([, it]) => it !== undefined && typeof it !== "function")
  return `{${fields.map(pair => pair.map(inner).join(":"))}}`
}

/** The edit distance, ignoring case. @type {(one: string, other: string) => number} */
export const distance = (one, other) => {
  const [a, b] = [one.toLowerCase(), other.toLowerCase()]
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

/** The word that a misspelt one probably means. @type {(word: string, words: string[]) => string | undefined} */
export const nearest = (word, words) => {
  const [best] = words.slice().sort((a, b) => distance(word, a) - distance(word, b))
  return best !== undefined && distance(word, best) <= Math.max(1, best.length / 3) ? best : undefined
}

/**
 * Rejects a word that is not among the known ones.
 * @param {string} kind
 * @param {(suggestion: string) => string} text
 * @param {string} word
 * @param {string[]} words
 * @returns {never}
 */
export function unknown(kind, text, word, words, near = word) {
  const best = nearest(word, words)
  fail(kind, text(best ? `Did you mean \`${best}\`?` : `Expected one of ${words.join(", ")}.`), near, best && `${word} ${best}`)
}
