// Reads what a browser paints, from the page or from a picture. Both functions run in the page, so they use
// nothing outside their bodies.

/**
 * The painted shapes within an SVG element, each as its look and its box in that element's pixels.
 * @param {SVGGraphicsElement} root
 * @returns {{ look: string, box: number[] }[]}
 */
export function paintedShapes(root) {
  // The shapes of a symbol are out of reach, so a copy takes its place.
  for (const use of root.querySelectorAll('use')) {
    const copy = /** @type {Element} */ (document.querySelector(use.href.baseVal)?.cloneNode(true));
    copy.removeAttribute('id');
    for (const { name, value } of use.attributes) copy.setAttribute(name, value);
    use.replaceWith(copy);
  }

  const { e, f } = /** @type {DOMMatrix} */ (root.getScreenCTM());
  const origin = root.localName === 'svg' ? root.getBoundingClientRect() : { x: e, y: f };
  const shapes = [];
  for (const shape of root.querySelectorAll('circle, rect, path, line, text')) {
    let opacity = 1;
    for (let above = shape; above !== root; above = above.parentElement ?? root) {
      const { display, visibility, opacity: own } = window.getComputedStyle(above);
      opacity *= display === 'none' || visibility === 'hidden' ? 0 : Number(own);
    }

    const style = window.getComputedStyle(shape);
    const [fill, stroke] = [style.fill, style.stroke].map((it) => (it === 'rgba(0, 0, 0, 0)' ? 'none' : it));
    const isEmptyArc = style.strokeDasharray === style.strokeDashoffset;
    if (opacity === 0 || isEmptyArc || (fill === 'none' && stroke === 'none')) continue;

    const look = [shape.localName, fill, opacity.toFixed(2)];
    if (stroke !== 'none') look.push(stroke, style.strokeWidth, style.strokeDasharray, style.strokeDashoffset);
    let { x, y, width, height } = shape.getBoundingClientRect();
    if (shape instanceof window.SVGTextElement) {
      // The box of a text depends on the fonts, so its anchor stands for it.
      const anchor = new window.DOMPoint(shape.x.baseVal[0]?.value, shape.y.baseVal[0]?.value);
      ({ x, y } = anchor.matrixTransform(shape.getScreenCTM() ?? undefined));
      [width, height] = [0, 0];
      if (!shape.textContent) continue;
      look.push(shape.textContent, style.fontSize, style.fontWeight, style.textAnchor);
    }
    look.push(shape.getAttribute('d') ?? '');
    shapes.push({ look: look.join(' '), box: [x - origin.x, y - origin.y, width, height] });
  }
  return shapes;
}

/**
 * The cells of a log table with their marks and texts, the signs that point at them, and the other texts outside the lanes.
 * @param {Element} root
 * @returns {{ look: string, box: number[] }[]}
 */
export function paintedCells(root) {
  const CELL = '.entry, [data-mark=entry]';
  const isPicture = root instanceof window.SVGGraphicsElement;
  const left = isPicture ? root.getScreenCTM()?.e ?? 0 : root.getBoundingClientRect().x;

  /** The visible texts. A shortened store is its tooltip with an ellipsis, because each renderer shortens it itself. @param {Element} element */
  function textsIn(element) {
    const texts = [];
    const walker = document.createTreeWalker(element, window.NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const text = walker.currentNode.textContent ?? '';
      const parent = /** @type {Element} */ (walker.currentNode.parentElement);
      const cell = parent.closest(CELL);
      if (!text || (cell ?? root) !== element || parent.closest('title, .unseen, .log-lane, [data-mark=log-lane]') || !parent.checkVisibility()) continue;

      const box = parent.closest('.command, td');
      const isShortened = isPicture ? text.endsWith('…') : box && box.scrollWidth > box.clientWidth;
      const tooltip = isPicture ? (cell ?? parent).querySelector(':scope > title')?.textContent : parent.closest('td')?.title;
      texts.push(isShortened && !(isPicture && cell) && parent.closest('.command, .stored, text') ? `${tooltip}…` : text);
    }
    return texts;
  }

  const found = [{ look: textsIn(root).join(' | '), box: [0] }];
  for (const [position, cell] of [...root.querySelectorAll(CELL)].filter((it) => it.checkVisibility()).entries()) {
    const body = (isPicture ? cell.firstElementChild : cell) ?? cell;
    const style = window.getComputedStyle(body);
    const names = isPicture ? [...cell.querySelectorAll('[data-mark]')].map((it) => it.getAttribute('data-mark')) : [...cell.classList];
    const marks = names.filter((name) => name?.startsWith('is-')).sort();
    const isDashed = isPicture ? style.strokeDasharray !== 'none' : style.borderTopStyle === 'dashed';
    const border = marks.includes('is-empty') ? [] : [isDashed ? 'dashed' : 'solid'];
    const { x, width } = body.getBoundingClientRect();
    found.push({ look: [`cell ${position}`, ...marks, ...border, ...textsIn(cell)].join(' '), box: [x - left, width] });

    for (const sign of cell.querySelectorAll('.match-index, [data-mark=match-index], :is(.counted-copy, [data-mark=counted-copy]) > circle')) {
      const look = `cell ${position} ${sign.textContent} ${window.getComputedStyle(sign).fill}`;
      found.push({ look, box: [sign.getBoundingClientRect().x - left] });
    }
  }
  return found;
}
