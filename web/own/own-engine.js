// QuickJS in WebAssembly, for `crates/sim-user-server/src/engine/browser.rs`. A program in it has no function of the browser:
// texts go in, and texts come out.

/** The address from which a worker imports this module. */
export const script = import.meta.url;

/** All built-ins: no selection includes BigInt. The runtime removes those that would break replay. */
const INTRINSICS = 0;
const STRICT = 8;
/** More than this overflows the browser's own stack. */
const STACK = 64 << 10;
/** The memory of all programs of a thread, in pages of 64 KB. */
const PAGES = { initial: 256, maximum: 2048 };
/** Describes what was thrown, within the engine. */
const DESCRIBE = '(it) => JSON.stringify([it === null ? "out of memory" : it?.message ?? it, it?.stack, it?.near, it?.fault, it?.correction].map((part) => String(part ?? "")))';

/** Replaces `push`, which in this build corrupts memory if the array ends in a hole, as after `log.length += 1`. */
const SAFE_PUSH = 'Array.prototype.push = function push(...items) { let end = this.length;'
  + ' for (let i = 0; i < items.length; i++) this[end++] = items[i]; return this.length = end }';

/** The number of interrupts after which the running call is ended. */
let left = 0;

/**
 * Starts the engine for this thread.
 * @param {WebAssembly.Module} module
 * @param {() => void} beat is called before each call into a program
 */
export async function start(module, beat) {
  const { default: create } = await import('@jitl/quickjs-ng-wasmfile-release-sync/emscripten-module');
  /** @type {any} */
  const api = await /** @type {Function} */ (create)({
    wasmMemory: new WebAssembly.Memory(PAGES),
    printErr: () => {},
    instantiateWasm: (/** @type {WebAssembly.Imports} */ imports, /** @type {(it: WebAssembly.Instance) => void} */ done) => {
      WebAssembly.instantiate(module, imports).then(done);
    },
  });
  api.callbacks = { shouldInterrupt: () => Number((left -= 1) <= 0) };
  /** @type {(memory: number, patience: number) => Interpreter} */
  const newInterpreter = (memory, patience) => new Interpreter(api, memory, patience, beat);
  Object.assign(globalThis, { newInterpreter });
}

/** One program. Its methods throw five texts: message, stack, a word near the mistake, its kind, and a correction. */
class Interpreter {
  /** @type {Map<string, number>} */
  functions = new Map();
  encoder = new TextEncoder();

  /**
   * @param {any} api the functions of the C library
   * @param {number} memory
   * @param {number} patience
   * @param {() => void} beat
   */
  constructor(api, memory, patience, beat) {
    this.api = api;
    this.patience = patience;
    this.beat = beat;
    this.runtime = api._QTS_NewRuntime();
    api._QTS_RuntimeSetMemoryLimit(this.runtime, memory);
    api._QTS_RuntimeSetMaxStackSize(this.runtime, STACK);
    api._QTS_RuntimeEnableInterruptHandler(this.runtime);
    this.context = api._QTS_NewContext(this.runtime, INTRINSICS);
    this.argument = api._malloc(4);
    this.#guarded(() => this.#function(DESCRIBE));
    this.run('host', SAFE_PUSH);
  }

  /** Runs a file. @param {string} name @param {string} text */
  run(name, text) {
    this.#guarded(() => this.#free(this.#checked(this.#evaluate(name, text))));
  }

  /** Calls a global function. @param {string} name @param {string} text */
  call(name, text) {
    return this.#guarded(() => {
      const value = this.#withText(text, (pointer) => this.api._QTS_NewString(this.context, pointer));
      return this.#text(this.#checked(this.#apply(name, value)));
    });
  }

  /** Gives its memory back. */
  close() {
    this.functions.forEach((value) => this.#free(value));
    this.api._QTS_FreeContext(this.context);
    this.api._QTS_FreeRuntime(this.runtime);
    this.api._free(this.argument);
  }

  /** @template T @param {() => T} work */
  #guarded(work) {
    this.beat();
    left = this.patience;
    try {
      return work();
    } catch (error) {
      // Anything else comes from the browser, whose stack or memory has ended.
      throw Array.isArray(error) ? error : [String(error), '', '', 'limit'];
    }
  }

  /** The value, unless it is an exception. @param {number} value */
  #checked(value) {
    const error = this.api._QTS_ResolveException(this.context, value);
    if (!error) return value;
    const isEndless = left <= 0;
    left = this.patience;
    this.#free(value);
    const [message, stack, near, kind, correction] = JSON.parse(this.#text(this.#apply(DESCRIBE, error)));
    throw [message, stack, near, isEndless ? 'loop' : kind, correction].map(String);
  }

  /** @param {string} name @param {string} text */
  #evaluate(name, text) {
    return this.#withText(name, (file) => this.#withText(text, (code, length) => this.api._QTS_Eval(this.context, code, length, file, 0, STRICT)));
  }

  /** @param {string} source */
  #function(source) {
    const value = this.functions.get(source) ?? this.#evaluate('host', source);
    this.functions.set(source, value);
    return value;
  }

  /** Calls a function with a value, and frees that. @param {string} source @param {number} value @returns {number} */
  #apply(source, value) {
    const { api } = this;
    const callee = this.#function(source);
    new DataView(api.HEAPU8.buffer).setUint32(this.argument, value, true);
    const result = api._QTS_Call(this.context, callee, api._QTS_GetUndefined(), 1, this.argument);
    this.#free(value);
    return result;
  }

  /** Reads a value as a text, and frees it. @param {number} value @returns {string} */
  #text(value) {
    const pointer = this.api._QTS_GetString(this.context, value);
    const text = this.api.UTF8ToString(pointer);
    this.api._QTS_FreeCString(this.context, pointer);
    this.#free(value);
    return text;
  }

  /** @param {string} text @param {(pointer: number, length: number) => number} use */
  #withText(text, use) {
    const most = 3 * text.length;
    const pointer = this.api._malloc(most + 1);
    if (!pointer) throw new RangeError('out of memory');
    const { written } = this.encoder.encodeInto(text, this.api.HEAPU8.subarray(pointer, pointer + most));
    this.api.HEAPU8[pointer + written] = 0;
    const result = use(pointer, written);
    this.api._free(pointer);
    return result;
  }

  /** @param {number} value */
  #free(value) {
    this.api._QTS_FreeValuePointer(this.context, value);
  }
}
