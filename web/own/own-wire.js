// The arrow from the server that is asked to the line that will answer.

/** Draws the arrow while that line is in sight. */
export function wire() {
  const picture = document.querySelector('.own-wire');
  if (!picture) return;
  const editor = document.querySelector('.own-code > div');
  const places = [document.querySelector(`.front-column.at-${picture.getAttribute('data-place')} .front-server`), editor?.shadowRoot?.querySelector('.is-next'), editor];
  const [server, line, code] = places.map((it) => it?.getBoundingClientRect());
  let path = '';
  if (server && line && code && code.top < line.top && line.bottom < code.bottom) {
    const [from, to] = [server, line].map((it) => it.top + it.height / 2);
    const bend = Math.max(-6, Math.min(6, (to - from) / 2));
    path = `M${server.right + 4} ${from}H${code.left - 26}q6 0 6 ${bend}V${to - bend}q0 ${bend} 6 ${bend}h12m-6-5 6 5-6 5`;
  }
  picture.firstElementChild?.setAttribute('d', path);
}

for (const name of ['resize', 'scroll', 'transitionend']) addEventListener(name, wire, true);
