// The look of the website's header, which every screen shares.

/**
 * Runs in the page: the header's height, and the text, type and place of its name and of each link.
 * @param {Element} header
 * @returns {string[]}
 */
export function describeHeader(header) {
  const parts = [...header.querySelectorAll('.site-brand, .site-links > *, .site-search')].filter((it) => it.checkVisibility());
  const described = parts.map((part) => {
    const { fontSize, fontWeight, fontFamily } = window.getComputedStyle(part);
    const { x, y, height } = part.getBoundingClientRect();
    const place = [x, y + height / 2].map(Math.round).join();
    return `${part.textContent}: ${Math.round(parseFloat(fontSize))} ${fontWeight} ${fontFamily.split(',')[0]} at ${place}`;
  });
  return [`${Math.round(header.getBoundingClientRect().height)} high`, ...described];
}
