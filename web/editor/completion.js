// Completion for the server API and for the names in the file.

import { autocompletion } from '@codemirror/autocomplete';
import { localCompletionSource } from '@codemirror/lang-javascript';
import { syntaxTree } from '@codemirror/language';

const TEXT = ['LineComment', 'BlockComment', 'String', 'TemplateString', 'RegExp', 'VariableDefinition'];

/** @param {() => string} api the reference, in which an indented line begins with a name */
export function completion(api) {
  /** @type {import('@codemirror/autocomplete').CompletionSource} */
  const source = (context) => {
    const typed = context.matchBefore(/[\w$.]*/);
    if (!typed || TEXT.includes(syntaxTree(context.state).resolveInner(context.pos, -1).name)) return null;
    const [, owner = '', word] = /^(?:\.\.\.)?(.*\.)?(.*)$/.exec(typed.text) ?? [];
    if (!owner && word.length < 2 && !context.explicit) return null;
    const documented = [...api().matchAll(/^ {2}(\w+\.)?(\w+)(.*)$/gm)].filter((it) => (it[1] ?? '') === owner)
      .map(([, , label, detail]) => ({ label, detail: detail.replace(/ +/g, ' ') }));
    const used = owner === 'this.' ? context.state.sliceDoc().matchAll(/\bthis\.(\w+)/g) : [];
    const fields = [...used].filter((it) => it.index + it[0].length !== context.pos).map(([, label]) => ({ label }));
    const locals = owner ? [] : localCompletionSource(context)?.options ?? [];
    const options = new Map([...fields, ...locals, ...documented].map((it) => [it.label, it]));
    // After a complete name, Enter must begin a new line.
    return options.has(word) ? null : { from: context.pos - word.length, options: [...options.values()] };
  };
  return autocompletion({ override: [source], icons: false, filterStrict: true });
}
