// Highlighting for scenario text. It goes by the shape of a line; only the Rust parser knows the keywords.

import { StreamLanguage } from '@codemirror/language';

/** The lines whose rest is prose, in which `#` begins no comment. */
const PROSE = /^(title|about|see|note|ask|right|wrong|goal|then|explain|hint|mark)$/i;

export const scenarioSyntax = StreamLanguage.define({
  startState: () => ({ head: '', expectsAction: false }),
  languageData: { commentTokens: { line: '#' } },
  token(stream, state) {
    if (stream.sol()) Object.assign(state, { head: '', expectsAction: false });
    if (stream.eatSpace()) return null;
    if (PROSE.test(state.head)) {
      stream.skipToEnd();
      return null;
    }
    if (stream.match(/^(#|\/\/).*/)) return 'comment';
    if (stream.match(/^S\d+(?:#\d+)?\b/i)) return 'name';
    if (stream.match(/^\+?\d[\w.%]*/)) return 'number';
    if (!stream.match(/^\p{L}[\p{L}\d-]*/u)) {
      stream.next();
      return null;
    }
    const word = stream.current();
    const isKeyword = !state.head || state.expectsAction;
    state.expectsAction = /^(at|step|after)$/.test(word) && isKeyword;
    state.head ||= word;
    return isKeyword ? 'keyword' : null;
  },
});
