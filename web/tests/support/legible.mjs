// Finds visible text that cannot be read whole, from the geometry of its glyphs.

/**
 * @typedef {object} Fault
 * @property {'clipped' | 'ellipsis' | 'covered' | 'overlapped'} kind
 * @property {string} place The classes of the element and of its surroundings.
 * @property {string} text
 */

/** @typedef {{ left: number, top: number, right: number, bottom: number }} Box */

/**
 * Runs in the page, so it uses nothing outside its body. Text is no fault if it is wholly hidden, can be scrolled
 * into view, or lies under a menu or a dialog. An ellipsis is none if a title or label has the whole text, unless
 * the text is a term, an index or a time.
 * @returns {Fault[]}
 */
export function illegibleText() {
  /** The pixels of a glyph that may be lost, because ink is measured only to about one pixel. */
  const SLACK = 1.5;
  /** The most pixels by which a stroke reaches beyond the box of its shape. */
  const STROKE = 6;
  /** Terms, indexes and times: a part of one reads as another. */
  const EXACT = '.entry, .number, .value, .term, .of-term, .clock, dd, thead th, .indexes, .log small';
  /** The commands and the stored values within those. */
  const DATA = '.entry:not(.is-snapshot) .command, td.stored';
  /** Layers that are meant to lie over the page. The drawer and the card do so on a phone. */
  const FLOATING = 'dialog, .menu, .notices, .drawer, .lab-card';

  const styleOf = (/** @type {Element} */ element) => window.getComputedStyle(element);
  const pen = /** @type {CanvasRenderingContext2D} */ (document.createElement('canvas').getContext('2d'));

  /** @type {(one: Box, other: Box) => Box} */
  const intersection = (one, other) => ({
    left: Math.max(one.left, other.left),
    top: Math.max(one.top, other.top),
    right: Math.min(one.right, other.right),
    bottom: Math.min(one.bottom, other.bottom),
  });
  const hasArea = (/** @type {Box} */ box) => box.right - box.left > SLACK && box.bottom - box.top > SLACK;

  /** The ink of each line of a text. A line's own box is taller, and overlaps its neighbours. @param {Text} node @param {Element} element */
  function inkOf(node, element) {
    const { fontStyle, fontWeight, fontSize, fontFamily } = styleOf(element);
    pen.font = `${fontStyle} ${fontWeight} ${fontSize} ${fontFamily}`;
    const font = pen.measureText(node.data);
    const range = document.createRange();
    range.setStart(node, node.data.length - node.data.trimStart().length);
    range.setEnd(node, node.data.trimEnd().length);
    return [...range.getClientRects()].map(({ left, right, top, height }) => {
      const scale = height / (font.fontBoundingBoxAscent + font.fontBoundingBoxDescent);
      const baseline = top + scale * font.fontBoundingBoxAscent;
      return { left, right, top: baseline - scale * font.actualBoundingBoxAscent, bottom: baseline + scale * font.actualBoundingBoxDescent };
    }).filter(hasArea);
  }

  /** The ancestors that can clip an element, from the inside. A positioned one escapes some. @param {Element} element */
  function clippersOf(element) {
    const clippers = [];
    let position = 'static';
    for (let above = /** @type {Element | null} */ (element); above && above !== document.body; above = above.parentElement) {
      const style = styleOf(above);
      const isEscaped = position === 'fixed' || (position === 'absolute' && style.position === 'static');
      if (isEscaped) continue;
      position = style.position;
      const hasBox = style.display !== 'contents' && (style.display !== 'inline' || above.localName === 'svg');
      if (hasBox && style.overflow !== 'visible') clippers.push(above);
    }
    return clippers;
  }

  /** The lines of a text that are in sight, and the ancestor that cuts off the rest for good. @param {Box[]} ink @param {Element} element */
  function clip(ink, element) {
    let lines = ink;
    /** @type {Element | undefined} */
    let cutBy;
    const root = document.documentElement;
    for (const clipper of [...clippersOf(element), root]) {
      const { overflowX, overflowY } = styleOf(clipper);
      const page = { left: -window.scrollX, top: -window.scrollY, right: root.scrollWidth - window.scrollX, bottom: root.scrollHeight - window.scrollY };
      const box = clipper === root ? page : clipper.getBoundingClientRect();
      const cuts = (/** @type {string} */ overflow) => clipper === root || overflow === 'hidden' || overflow === 'clip';
      const isCutAcross = lines.some((it) => it.left < box.left - SLACK || box.right + SLACK < it.right);
      const isCutDown = lines.some((it) => it.top < box.top - SLACK || box.bottom + SLACK < it.bottom);
      if ((isCutAcross && cuts(overflowX)) || (isCutDown && cuts(overflowY))) cutBy ??= clipper;
      lines = lines.map((it) => intersection(it, box)).filter(hasArea);
    }
    return { lines, cutBy };
  }

  const isForScreenReaders = (/** @type {Element} */ element) => styleOf(element).clipPath === 'inset(50%)';

  /** True if a title or a label around the element has this text. @param {Element} element @param {string} text */
  function isReachable(element, text) {
    for (let above = /** @type {Element | null} */ (element); above; above = above.parentElement) {
      if (['title', 'aria-label'].some((name) => above?.getAttribute(name)?.includes(text))) return true;
    }
    return false;
  }

  /** True if the element hides what lies under it. @param {Element} element */
  function isOpaque(element) {
    // The shapes of a symbol are out of reach, but hit testing finds it only where it paints.
    if (element.localName === 'use') return true;
    const style = styleOf(element);
    const isShape = element instanceof window.SVGGeometryElement;
    const paint = isShape ? style.fill : style.backgroundColor;
    const isSolid = /^(rgb|color|oklab|oklch)\([^/]*\)$/.test(paint);
    return isSolid && (!isShape || style.fillOpacity === '1') && element.checkVisibility({ opacityProperty: true }) && style.opacity === '1';
  }

  /** The pixels by which a pseudo-element may reach beyond its element. @param {Element} element @param {string} name */
  function overhangOf(element, name) {
    const { position, top, right, bottom, left, width, height } = window.getComputedStyle(element, name);
    if (position === 'static') return 0;
    if (position === 'fixed' || styleOf(element).position === 'static') return Infinity;

    // Its own size allows for a transform.
    const pixels = (/** @type {string} */ length) => parseFloat(length) || 0;
    return Math.max(pixels(width), pixels(height)) - Math.min(0, ...[top, right, bottom, left].map(pixels));
  }

  /** The area in which a probe can hit an element, with its stroke and its pseudo-elements. @param {Element} element @returns {Box} */
  function reachOf(element) {
    const { left, top, right, bottom } = element.getBoundingClientRect();
    const margin = STROKE + Math.max(...['::before', '::after'].map((it) => overhangOf(element, it)));
    return { left: left - margin, top: top - margin, right: right + margin, bottom: bottom + margin };
  }

  const opaque = [...document.body.querySelectorAll('*')].filter(isOpaque).map((it) => ({ cover: it, ...reachOf(it) }));

  /** The opaque elements over a line, probed along its middle. @param {Box} line @param {Element} element */
  function coversOf(line, element) {
    const y = (line.top + line.bottom) / 2;
    const near = opaque.filter((it) => y >= it.top && y <= it.bottom && !it.cover.contains(element));

    const covers = [];
    for (let x = line.left + 2 * SLACK; x < line.right - SLACK; x += 6) {
      // Probes take most of the check's time, and find nothing where no opaque element is.
      if (!near.some((it) => x >= it.left && x <= it.right)) continue;
      const stack = document.elementsFromPoint(x, y);
      const place = stack.findIndex((it) => it.contains(element));
      covers.push(...stack.slice(0, Math.max(0, place)).filter(isOpaque));
    }
    return covers;
  }

  /** A name for an element that does not depend on the language or on the state of the run. @param {Element} element */
  function placeOf(element) {
    const names = [];
    for (let above = /** @type {Element | null} */ (element); above && names.length < 2; above = above.parentElement) {
      const name = [...above.classList].find((it) => !/^(is|has)-|^panel$|\d/.test(it));
      if (name) names.unshift(`.${name}`);
    }
    return names.join(' ') || element.localName;
  }

  /** @type {Fault[]} */
  const faults = [];
  /** @type {(kind: Fault['kind'], element: Element, text: string) => void} */
  const report = (kind, element, text) => void faults.push({ kind, place: placeOf(element), text });
  /** The texts so far that nothing covers. @type {{ element: Element, text: string, lines: Box[] }[]} */
  const readable = [];

  /** @param {Text} node @param {Element} element */
  function check(node, element) {
    const text = node.data.trim();
    const { lines, cutBy } = clip(inkOf(node, element), element);
    if (lines.length === 0) return;
    if (cutBy) {
      const { textOverflow, webkitLineClamp } = styleOf(cutBy);
      const hasEllipsis = textOverflow === 'ellipsis' || webkitLineClamp !== 'none';
      const isExact = element.closest(EXACT) && !element.closest(DATA);
      if (!hasEllipsis) report('clipped', element, text);
      else if (isExact || !isReachable(element, text)) report('ellipsis', element, text);
    }
    const covers = lines.flatMap((line) => coversOf(line, element));
    const isInSameLayer = (/** @type {Element} */ other) => other.closest(FLOATING) === element.closest(FLOATING);
    if (covers.some((it) => isInSameLayer(it) && styleOf(it).position !== 'sticky')) report('covered', element, text);
    if (covers.length > 0) return;
    for (const other of readable) {
      const overlaps = other.lines.some((one) => lines.some((line) => hasArea(intersection(one, line))));
      if (overlaps && isInSameLayer(other.element)) report('overlapped', element, `${text} / ${other.text}`);
    }
    readable.push({ element, text, lines });
  }

  // Hit testing otherwise passes through decorations, which can cover text too.
  const probing = new window.CSSStyleSheet();
  probing.replaceSync('* { pointer-events: auto !important }');
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, probing];
  const walker = document.createTreeWalker(document.querySelector(':modal') ?? document.body, window.NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const node = /** @type {Text} */ (walker.currentNode);
    const element = node.parentElement;
    const isShown = element?.checkVisibility({ opacityProperty: true, visibilityProperty: true });
    if (element && isShown && !isForScreenReaders(element) && node.data.trim()) check(node, element);
  }
  document.adoptedStyleSheets = document.adoptedStyleSheets.filter((it) => it !== probing);
  return faults;
}
