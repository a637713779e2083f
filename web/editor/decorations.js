// The section headings and line marks that the workshop asks for (`web/src/exercises/editor.rs`).

import { Decoration, WidgetType } from '@codemirror/view';

/**
 * @typedef {{ title: string, note: string, first: number, is_open: boolean }} Section
 * @typedef {object} Contents
 * @property {string} code
 * @property {number} edition grows when something other than typing changes the code
 * @property {string} description
 * @property {string} api
 * @property {Section[]} sections
 * @property {[line: number, look: string, says: string][]} marks
 */

/** @type {(tag: string, properties: object) => HTMLElement} */
const element = (tag, properties) => Object.assign(document.createElement(tag), properties);

class Heading extends WidgetType {
  /** @param {Section} section @param {number} place @param {(place: number) => void} toggle */
  constructor(section, place, toggle) {
    super();
    this.section = section;
    this.place = place;
    this.toggle = toggle;
    this.key = [place, section.title, section.note, section.is_open].join();
  }

  /** @param {Heading} other */
  eq(other) {
    return this.key === other.key;
  }

  toDOM() {
    const { title, note, is_open } = this.section;
    const button = element('button', { textContent: title, onclick: () => this.toggle(this.place) });
    button.setAttribute('aria-expanded', String(is_open));
    button.dataset.place = String(this.place);
    button.append(element('em', { textContent: note }));
    const heading = element('div', { className: 'own-cell' });
    heading.append(button);
    return heading;
  }
}

/**
 * The first and the last position of each section.
 * @type {(doc: import('@codemirror/state').Text, sections: Section[]) => number[][]}
 */
export const extents = (doc, sections) => sections.map(({ first }, place) => {
  const next = sections[place + 1];
  return [doc.line(first).from, next ? doc.line(next.first - 1).to : doc.length];
});

/** @param {import('@codemirror/state').Text} doc @param {Contents} contents @param {(place: number) => void} toggle */
export function decorate(doc, { sections, marks }, toggle) {
  const headings = extents(doc, sections).map(([from, to], place) => {
    const widget = new Heading(sections[place], place, toggle);
    return sections[place].is_open || from === to
      ? Decoration.widget({ widget, block: true, side: -1 }).range(from)
      : Decoration.replace({ widget, block: true }).range(from, to);
  });
  const lines = marks.filter(([line]) => 0 < line && line <= doc.lines)
    .map(([line, look, says]) => Decoration.line({ class: look, attributes: says ? { 'data-says': says } : {} }).range(doc.line(line).from));
  return Decoration.set([...headings, ...lines], true);
}
