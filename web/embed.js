// <raft-playground>: a run of Raft in a frame of its own. docs/embed-reference.md tells all of it.
(() => {
  const VERSION = 1;
  // The time after which a silent player counts as failed.
  const PATIENCE_MS = 30_000;
  // The time within which a player says that it is loading, once its document is there.
  const ANNOUNCEMENT_MS = 1500;
  // The heights of a puzzle with three servers, wide and narrow, as in `crates/view/src/puzzle/figure.rs`.
  const PUZZLE_HEIGHT = 542;
  const NARROW_PUZZLE_HEIGHT = 658;
  const NARROW = 560;

  const scripts = [document.currentScript, ...document.scripts];
  const own = scripts.find((it) => /\/embed\.js([?#]|$)/.test(it?.src));
  // Imported by another module it cannot know where it came from.
  const HOME = own && new URL('.', own.src).href;
  // The fragment of a built-in level, or of a scenario with a `moves` line.
  const PUZZLE = /^#puzzle\/|%0A(%20)*moves%20/i;
  // What an option is without its attribute; those of null matter at the start alone.
  const OPTIONS = {
    panels: 'cluster', controls: 'true', theme: 'auto', loop: 'false', readonly: 'false',
    speed: '1/20', lang: null, autoplay: null, start: null, end: null, line: null,
  };
  // The languages of the player, each with the label of the Play button. The build adds the others.
  const PLAY = { en: 'Play' };
  // The code blocks of documentation tools. `crates/render-embed/src/scan.rs` finds the same ones.
  const BLOCKS = 'div.highlight-raft, div.language-raft, :is(pre, pre > code):is(.raft, .language-raft, [data-language=raft])';
  // The build fills in `embed.css`.
  const STYLE = '';
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(STYLE);
  const HEADER = /^\s*raft-scenario\b/im;
  // The start of a scenario line that is unlikely to begin a sentence.
  const SCENARIO_LINE = /^\s*(raft-scenario \d|(at|end) [\d.]+ ?[mu]?s\b|expect (at|finally|always) |(servers|seed) \d)/;

  const create = (tag, properties) => Object.assign(document.createElement(tag), properties);

  // The book's colours may change by a class of it, or with the reader's system.
  const watching = new Set();
  const look = () => watching.forEach((it) => it.follow());
  const looks = () => {
    setTimeout(look);
    setTimeout(look, 400);
  };
  const attributes = new MutationObserver(looks);
  attributes.observe(document.documentElement, { attributes: true });
  if (document.body) attributes.observe(document.body, { attributes: true });
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', looks);
  // The click that moved the focus into a player must end before the player grows.
  addEventListener('blur', () => setTimeout(() => watching.forEach((it) => it.fit()), 400));
  addEventListener('beforeprint', () => watching.forEach((it) => {
    // A player is not laid out again for the paper, so it keeps the width that it has on the screen. A hidden one has none.
    it.style.setProperty('--raft-width', it.clientWidth ? `${it.clientWidth}px` : '');
    // Chromium loads only the first lazy frame for printing. The others follow while it waits for that one.
    setTimeout(() => it.shadowRoot.querySelector('[name=lazy]')?.removeAttribute('loading'));
  }));
  const viewport = new IntersectionObserver((entries) => entries.forEach((it) => it.target.intersects(it.isIntersecting)));

  /** The promise of each script that only some pages need, by its name. */
  const loaded = {};
  /** The element of such a script, on which it leaves its function. After a failure, the next call tries again. */
  const loadScript = (name) => (loaded[name] ??= new Promise((onload, onerror) => document.head.append(create('script', { src: HOME + name, onload, onerror }))).then((event) => event.target, (error) => {
    delete loaded[name];
    throw error;
  }));

  class RaftPlayground extends HTMLElement {
    static observedAttributes = ['src', 'height', 'load', ...Object.keys(OPTIONS)];
    #frame;
    #port;
    #calls = new Map();
    #waiting = [];
    #number = 0;
    #link;
    #time;
    #theme;
    #home;
    #broken;
    /** The scenario file that `src` names: `{ src, text }`, without the text while it loads. */
    #file;
    #alert = create('p', { role: 'alert' });
    #taskAlert = create('p', { role: 'alert' });
    #height = 360;
    #hasTask;
    #button = create('button', { part: 'play' });
    /** True once a click or a script has asked for the player. */
    #isRequested = false;
    #isInViewport = false;
    #isVisible = false;
    /** True if playback starts when the element is next visible. */
    #resumes = false;
    /** True while a player that is taller than its picture scrolls in the picture's place; unset before its first height. */
    #isCapped;
    /** True once the frame's document has said that it is a player. */
    #isPlayer = false;
    /** The timer that ends the wait for a silent frame. */
    #deadline;
    /** The scenario inside, as it was read last. */
    #inside;

    constructor() {
      super();
      this.attachShadow({ mode: 'open' }).adoptedStyleSheets = [sheet];
      this.shadowRoot.append(create('slot'), create('slot', { name: 'task' }));
      new MutationObserver(() => {
        const isChanged = this.#inside !== undefined && this.#inside !== this.#text();
        if (isChanged && !this.getAttribute('src')) this.attributeChangedCallback('src', this.#inside);
      }).observe(this, { childList: true, characterData: true, subtree: true });
      this.addEventListener('click', (event) => {
        if (!this.#button.isConnected || event.ctrlKey || event.metaKey || event.shiftKey) return;
        event.preventDefault();
        if (!this.#hasTask) this.play().catch(() => {});
      });
    }

    connectedCallback() {
      watching.add(this);
      viewport.observe(this);
      // A slide show hides a slide by its attributes or its opacity, without moving it.
      for (let it = this.closest('section'); it; it = it.parentElement?.closest('section')) attributes.observe(it, { attributes: true });
      // What stands inside may not have been read yet.
      if (document.readyState === 'loading') addEventListener('DOMContentLoaded', this.#begin, { once: true });
      else this.#begin();
    }

    /** The frame goes, and what it took with it; where it stood is kept for when it comes back. */
    disconnectedCallback() {
      watching.delete(this);
      viewport.unobserve(this);
      this.#isInViewport = this.#isVisible = false;
      this.#removeFrame();
      this.#waiting = [];
      this.#lose('The playground was removed from the document.');
    }

    #removeFrame() {
      removeEventListener('message', this.#greet);
      this.#frame?.remove();
      this.#port?.close();
      this.#frame = this.#port = undefined;
    }

    #break(says) {
      this.#broken = says;
      this.#button.remove();
      this.#waiting = [];
      this.#lose(says);
      this.#tell('error', { says });
    }

    /** Says why the player did not start, with ways to go on. The frame stays, in case it is only late. */
    #fail(says) {
      this.#offerRetry(this.#alert, says, () => {
        this.#frame?.remove();
        this.#frame = undefined;
        this.#begin();
        this.play().catch(() => {});
      });
      this.#break(says);
    }

    #offerRetry(alert, says, retry) {
      alert.className = 'failed';
      alert.replaceChildren(
        create('span', { textContent: `Raft Playground: ${says}` }),
        create('button', { textContent: 'Retry', onclick: retry }),
        create('a', { textContent: 'Open in the playground', target: '_blank', href: Object.assign(this.#isPlayer ? new URL(this.#frame.src) : this.#address(), { search: '' }) }),
      );
      this.shadowRoot.append(alert);
    }

    /** Shows an error in place of the run. */
    #refuse(says) {
      this.#removeFrame();
      this.#alert.className = '';
      this.#alert.textContent = `Raft Playground: ${says}`;
      this.shadowRoot.append(this.#alert);
      this.#break(says);
    }

    /** What was asked of a frame that is gone has no answer. */
    #lose(why) {
      for (const [id, { no }] of this.#calls) {
        if (this.#waiting.some((call) => call.id === id)) continue;
        this.#calls.delete(id);
        no(new Error(why));
      }
    }

    attributeChangedCallback(name, old, value) {
      if (old === value) return;
      if (name === 'src') {
        this.#link = this.#time = this.#file = this.#broken = undefined;
        // The picture shows the run that the element had first.
        if (old !== null && this.#button.isConnected) this.#isRequested = true;
        this.#show();
      } else if (name === 'load') {
        if (this.#button.isConnected) this.#begin();
      } else if (this.#frame) {
        if (name === 'height') this.#frame.height = value ?? this.#height;
        else if (name === 'theme' && this.#auto()) {
          this.#theme = undefined;
          this.follow();
        } else if ((value ?? OPTIONS[name]) !== null) this.#set(name, value ?? OPTIONS[name]).catch(this.#fails);
      }
    }

    #show() {
      if (this.#frame && !this.#hasFile()) return;
      const [home, run] = this.#run();
      // Another playground is another frame; another run of the same one is not.
      if (this.#port && home === this.#home) this.open(run).catch(this.#fails);
      else this.#point();
    }

    /** True unless `src` names a scenario file that has yet to arrive. Starts its download. */
    #hasFile() {
      const src = this.getAttribute('src');
      if (!HOME || !/^(?!scenario\/)[^#?]*\.raft(\?[^#]*)?$/i.test(src)) return true;
      if (this.#file?.src === src) return 'text' in this.#file;
      const file = (this.#file = { src });
      download(src).then((text) => {
        file.text = text;
        if (file === this.#file) this.#show();
      }, ({ message }) => {
        if (file !== this.#file) return;
        this.#file = undefined;
        this.#refuse(message);
      });
      return false;
    }

    /** True if the element's text is only a part of a scenario, which would be a different run. */
    #isMangled() {
      if (this.getAttribute('src') || this.querySelector('script, pre')) return false;
      if (!this.#text() && SCENARIO_LINE.test(this.textContent)) return true;
      // A blank line or a <pre> ends the paragraph around this element, which closes the element too.
      const paragraph = this.closest('p');
      const isCut = paragraph && !this.nextSibling;
      const next = (isCut ? paragraph : this).nextElementSibling;
      return next?.matches(isCut ? 'p, script, h1, pre' : 'script') && SCENARIO_LINE.test(next.matches('h1') ? next.nextElementSibling?.textContent : next.textContent);
    }

    #set = (name, value) => this.#ask('set', `${name}=${value}`, false);

    /** Another address is another document: what the old one says is not heard any more. */
    #point() {
      this.#port?.close();
      this.#port = this.#broken = undefined;
      this.#isPlayer = false;
      if (this.#frame) this.#frame.src = this.#address() ?? 'about:blank';
      else if (this.isConnected && document.readyState !== 'loading') this.#begin();
    }

    #fails = ({ message }) => this.#tell('error', { says: message });

    /** Where no theme is asked for: as the text around it is light or dark. */
    follow() {
      const theme = this.#auto();
      if (this.#frame && theme && theme !== this.#theme) this.#set('theme', theme).catch(() => {});
      this.#theme = theme;
      this.shadowRoot.firstChild.style.colorScheme = theme === 'auto' ? '' : theme ?? this.getAttribute('theme');
      this.#pauseWhileHidden();
    }

    /** Called when the element enters or leaves the viewport. */
    intersects(isInViewport) {
      this.#isInViewport = isInViewport;
      this.#pauseWhileHidden();
      this.fit();
    }

    /** Gives the player its full height, unless that would move text that is being read. */
    fit() {
      if (!this.#frame || this.#isCapped === undefined || this.hasAttribute('height')) return;
      this.#isCapped &&= this.#isInViewport && this.shadowRoot.activeElement !== this.#frame;
      this.#frame.height = this.#isCapped ? this.#figureHeight() : this.#height;
    }

    #figureHeight() {
      return this.querySelector('.raft-figure')?.clientHeight;
    }

    /** Pauses when the element disappears, and plays on when it appears. */
    #pauseWhileHidden() {
      const isVisible = this.#isInViewport && !this.closest('[hidden]')
        && (this.checkVisibility?.({ checkOpacity: true, checkVisibilityCSS: true }) ?? true);
      const hasDisappeared = this.#isVisible && !isVisible;
      this.#isVisible = isVisible;
      if (!this.#port) return;
      if (isVisible && this.#resumes) {
        this.#resumes = false;
        this.#ask('play', '', false).catch(() => {});
      } else if (hasDisappeared) {
        this.#ask('state', '', false).then(({ playing }) => {
          if (!playing || this.#isVisible) return undefined;
          this.#resumes = true;
          return this.#ask('pause', '', false);
        }).catch(() => {});
      }
    }

    #language() {
      const code = (this.querySelector('.raft-figure') ?? this).closest('[lang]')?.getAttribute('lang').slice(0, 2).toLowerCase();
      return code && (code in PLAY ? code : 'en');
    }

    #auto() {
      if (!/^(auto)?$/.test(this.getAttribute('theme') ?? '')) return undefined;
      const { color } = getComputedStyle(this);
      const [red, green, blue] = /^rgb/.test(color) ? color.match(/[\d.]+/g) : [];
      if (!blue) return 'auto';
      return 127 < 0.3 * red + 0.59 * green + 0.11 * blue ? 'dark' : 'light';
    }

    play = () => this.#ask('play');
    pause = () => this.#ask('pause');
    seek = (ms) => this.#ask('seek', ms);
    act = (text) => this.#ask('act', text);
    open = (run) => this.#ask('open', run);
    press = (button) => this.#ask('press', button);
    reset = () => this.#ask('reset');
    state = () => this.#ask('state');

    #begin = () => {
      if (this.#frame || !this.isConnected) return;
      this.#alert.remove();
      const slot = this.shadowRoot.firstChild;
      slot.className = this.querySelector('.raft-figure') ? 'drawn figure' : this.querySelector('svg, img') ? 'drawn' : '';
      if (this.querySelector('.raft-task')) this.#showTask();
      this.follow();
      const load = this.getAttribute('load') ?? own?.dataset.load;
      if (load === 'click' && !this.#isRequested && !this.dataset.error) {
        const label = PLAY[this.#language()] ?? PLAY.en;
        this.#button.ariaLabel = this.title ? `${label}: ${this.title}` : label;
        this.#button.textContent = slot.className ? label : this.#button.ariaLabel;
        this.shadowRoot.append(this.#button);
        return;
      }
      this.#button.ariaBusy = 'true';
      if (!slot.className) this.#button.remove();
      if (!this.#hasFile()) return;
      const url = this.#address();
      const problem = this.dataset.error
        ?? (!url && 'Expected the address of a playground in src, such as "https://HOST/#lab", because embed.js was imported by another script.'
        || url.protocol === 'file:' && 'The player cannot run from disk. Serve this site over HTTP, as with "python3 -m http.server".'
        || this.#isMangled() && 'This scenario is incomplete: it lacks its first line, or Markdown moved a part of it. Use a raft code block, or a file in src.');
      if (problem) {
        this.#refuse(problem);
        return;
      }
      // Without a picture, only the player can be printed, so it does not wait until it is seen.
      // The name tells `loader.js` of a lazy frame without a picture, because an older player would refuse a new option.
      const loading = !this.#waiting.length && (slot.className || load) ? 'lazy' : 'eager';
      if (PUZZLE.test(url.hash)) this.#height = this.clientWidth > NARROW ? PUZZLE_HEIGHT : NARROW_PUZZLE_HEIGHT;
      const frame = create('iframe', { part: 'player', title: this.title || 'Raft Playground', allow: 'clipboard-write', loading, name: slot.className || loading, src: url });
      frame.onload = () => this.#inspect(frame);
      frame.height = this.getAttribute('height') ?? (this.#figureHeight() || this.#height);
      if (url.origin !== location.origin) {
        frame.sandbox = 'allow-scripts allow-same-origin allow-forms allow-downloads allow-popups allow-popups-to-escape-sandbox';
      }
      // Behind a picture nobody finds it, until it is there.
      frame.inert = slot.className !== '';
      addEventListener('message', this.#greet);
      this.#broken = undefined;
      this.#frame = frame;
      this.#isPlayer = false;
      slot.after(frame);
      // A frame never loads if the host answers with a download, or not at all.
      if (this.#waiting.length) this.#expect(frame, PATIENCE_MS);
    };

    /** Looks at the document that a frame has loaded. Only one of the same origin can be inspected. */
    #inspect(frame) {
      const page = frame.contentDocument;
      const next = new URL(frame.src);
      if (page?.URL === 'about:blank') return;
      if (!page) {
        // A frame that the browser refuses looks like a page of another origin, but never greets.
        const wait = next.pathname.endsWith('/') && !this.#isPlayer ? ANNOUNCEMENT_MS : PATIENCE_MS;
        this.#expect(frame, next.origin === self.origin ? 0 : wait);
      } else if (`${page.location.pathname}/` === next.pathname.replace(/index\.html$/, '')) {
        // A host that drops the trailing slash breaks the player's relative URLs, and also redirects `index.html`.
        next.pathname = `${page.location.pathname}/index.htm`;
        frame.src = next;
      } else if (page.querySelector('html[data-run]')) {
        this.#isPlayer = true;
        this.#expect(frame, PATIENCE_MS);
      } else if (next.pathname.endsWith('/')) this.#expect(frame, 0);
      else this.#refuse(`There is no player at ${next.pathname}. Copy the player's files there.`);
    }

    /** Waits for the player's greeting. Without one, it tries `index.html` in place of a folder, and then gives up. */
    #expect(frame, ms) {
      clearTimeout(this.#deadline);
      this.#deadline = setTimeout(() => {
        if (frame !== this.#frame || this.#port || this.#broken) return;
        const next = new URL(frame.src);
        // S3 answers a folder's URL with an error, and Vite's development server with the site itself.
        if (next.pathname.endsWith('/') && !this.#isPlayer) {
          next.pathname += 'index.html';
          frame.src = next;
          this.#expect(frame, PATIENCE_MS);
        } else this.#fail(`The player at ${next.origin}${next.pathname} did not load. Check the network, the player's files, and that frame-src and X-Frame-Options allow it.`);
      }, ms);
    }

    /** The playground's address, and the run: a link, a lesson, parameters, or the text inside. */
    #run() {
      const src = this.#file ? '' : this.getAttribute('src') ?? '';
      const at = src.indexOf('#');
      this.#inside = this.#text();
      const text = this.#file?.text ?? this.#inside;
      return [(0 < at && src.slice(0, at)) || HOME, src.slice(at + 1) || (text && `scenario/${encodeURIComponent(text)}`)];
    }

    /** The scenario inside. Markdown makes paragraphs, headings and code of what no script protects. */
    #text() {
      const script = this.querySelector('script');
      if (script) return script.textContent;
      const inside = create('div');
      this.childNodes.forEach((it) => inside.append(it.cloneNode(true)));
      inside.querySelectorAll('svg, style, .raft-task').forEach((it) => it.remove());
      inside.querySelectorAll('h1, h2, h3').forEach((it) => it.prepend('# '));
      const text = inside.textContent;
      return HEADER.test(text) ? text : '';
    }

    #address() {
      const [home, run] = this.#run();
      this.#home = home;
      if (!home) return undefined;
      const url = new URL(home, document.baseURI);
      url.search = 'embed';
      for (const name in OPTIONS) {
        if (this.hasAttribute(name)) url.searchParams.set(name, this.getAttribute(name));
      }
      if (!this.hasAttribute('height')) url.searchParams.set('auto-height', '');
      if (!this.hasAttribute('lang') && this.#language()) url.searchParams.set('lang', this.#language());
      this.#theme = this.#auto();
      if (this.#theme) url.searchParams.set('theme', this.#theme);
      url.hash = this.#link ?? run;
      if (this.#time) {
        url.searchParams.set('at', `${Math.round(1e3 * this.#time.time)}us`);
        url.searchParams.set('autoplay', this.#time.playing || this.#resumes);
      }
      // Under reduced motion the player does not start, and chooses a still frame instead.
      this.#resumes = /^(|true|yes|on|1)$/.test(url.searchParams.get('autoplay') ?? 'no') && !matchMedia('(prefers-reduced-motion)').matches;
      if (this.#resumes) url.searchParams.delete('autoplay');
      return url;
    }

    /** The frame says that it is there: from now on both talk through a port that nobody else has. */
    #greet = ({ source, origin, data }) => {
      const frame = this.#frame;
      // In a page without an origin a frame may have none either.
      const isIts = origin === new URL(frame.src).origin || (self.origin === 'null' && origin === 'null');
      if (source !== frame.contentWindow) return;
      if (data?.raftPlaygroundLoading) {
        this.#isPlayer = true;
        this.#expect(frame, PATIENCE_MS);
      }
      if (!data?.raftPlayground) return;
      if (!isIts) {
        this.#fail(`The playground moved to ${origin}: write that address in src.`);
        return;
      }
      if (data.raftPlayground !== VERSION) {
        this.#fail(`This page's embed.js speaks version ${VERSION}, the player ${data.raftPlayground}.`);
        return;
      }
      if (data.failed) {
        // Without a picture, the frame shows its own message.
        if (frame.inert) this.#fail(`The playground could not start. Check the network, the player's files, and that script-src allows 'wasm-unsafe-eval'.`);
        else this.#break('The playground could not start.');
        return;
      }
      this.#broken = undefined;
      this.#alert.remove();
      const { port1, port2 } = new MessageChannel();
      this.#port?.close();
      this.#lose('The playground was reloaded.');
      this.#port = port1;
      port1.onmessage = (message) => this.#hear(message.data);
      source.postMessage({ raftPlayground: VERSION }, origin === 'null' ? '*' : origin, [port2]);
      this.#pauseWhileHidden();
      this.#waiting.splice(0).forEach((call) => port1.postMessage(call));
    };

    #hear({ id, value, error, event, ...detail }) {
      if (!event) {
        const { yes, no } = this.#calls.get(id) ?? {};
        this.#calls.delete(id);
        if (error) no?.(new Error(error));
        else yes?.(value);
        return;
      }
      if (event === 'ready') {
        this.#frame.className = 'ready';
        this.#frame.inert = false;
        if (this.#button.matches(':focus-visible')) this.#frame.focus({ preventScroll: true });
        this.#button.remove();
      }
      if (event === 'task') this.#showTask(detail);
      if (event === 'time') this.#time = detail;
      // A task starts again when its element moves.
      if (event === 'link' && !this.#hasTask) this.#link = detail.link;
      if (event === 'resize') {
        this.#height = detail.height;
        this.#isCapped ??= this.#figureHeight() < detail.height;
        this.fit();
      }
      // A hidden player reports no height, but the paper may show it.
      if (event === 'resize' || !this.clientWidth) this.#frame.style.setProperty('--raft-height', `${this.#height}px`);
      this.#tell(event, detail);
    }

    #showTask(task) {
      this.#button.hidden = this.#hasTask = task?.goal !== '';
      loadScript('embed-task.js').then(({ show }) => {
        show(this, task);
        this.#taskAlert.remove();
      }).catch(() => {
        this.#offerRetry(this.#taskAlert, 'embed-task.js did not load. Check the network.', () => this.#showTask(task));
      });
    }

    #tell(event, detail) {
      this.dispatchEvent(new CustomEvent(event, { detail }));
    }

    async #ask(ask, what = '', isUrgent = true) {
      const why = this.isConnected ? this.#broken : 'The playground is not in the document.';
      if (why) throw new Error(why);
      const id = (this.#number += 1);
      const call = { id, ask, with: `${what}` };
      // Who asks does not want to wait until somebody scrolls there; who changes its looks does.
      if (isUrgent && this.#frame) this.#frame.loading = 'eager';
      if (this.#port) this.#port.postMessage(call);
      else this.#waiting.push(call);
      const answer = new Promise((yes, no) => this.#calls.set(id, { yes, no }));
      if (isUrgent && /^(play|pause|open)$/.test(ask)) this.#resumes = false;
      if (isUrgent && !this.#isRequested) {
        this.#isRequested = true;
        if (this.#button.isConnected) this.#begin();
      }
      return answer;
    }
  }

  /** The text of a scenario file. Rejects with a message for the page's author. */
  async function download(src) {
    const { read } = await loadScript('embed-file.js').catch(() => {
      throw new Error('embed-file.js did not load. Check the network.');
    });
    return read(src);
  }

  /** The text of a code block, without what highlighters add. */
  function textOf(block) {
    const copy = block.cloneNode(true);
    copy.querySelectorAll('span:is(.linenos, .lineno, .ln), button').forEach((it) => it.remove());
    const code = copy.querySelector('pre code') ?? copy.querySelector('pre') ?? copy;
    // Expressive Code writes a `div` for each line, without a line break.
    code.querySelectorAll('div, tr').forEach((it) => it.querySelector('div') || it.textContent.endsWith('\n') || it.append('\n'));
    return code.textContent;
  }

  /** The embed of a code block. Options come from its attributes and from a line `# embed: …`. */
  function embedOf(block) {
    const names = [...RaftPlayground.observedAttributes, 'title'];
    const text = textOf(block);
    const element = create('raft-playground');
    for (const part of [block.closest('pre') ?? block, ...block.querySelectorAll('code'), block]) {
      for (const name of names) {
        // Pandoc writes unknown attributes with `data-`; Hugo's `data-lang` is the block's language.
        const value = part.getAttribute(name) ?? (name === 'lang' ? null : part.getAttribute(`data-${name}`));
        if (value !== null) element.setAttribute(name, value);
      }
    }
    const [line = '', options = ''] = /^[ \t]*#[ \t]*embed:(.*)$/im.exec(text) ?? [];
    for (const [, name, value = ''] of options.matchAll(/([^\s=]+)(?:=("[^"]*"|\S*))?/g)) {
      if (names.includes(name)) element.setAttribute(name, value.replaceAll('"', ''));
      else if (name !== 'moving') element.dataset.error = `Unknown option "${name}". Expected one of ${names.join(', ')}.`;
    }
    if (text.replace(line, '').trim()) {
      if (element.hasAttribute('src')) element.dataset.error = 'Expected src or a scenario, found both.';
      if (!HEADER.test(text)) element.dataset.error = 'Expected "raft-scenario 1" as the first line of this code block.';
      element.setAttribute('src', `scenario/${encodeURIComponent(text)}`);
    }
    return element;
  }

  /** The embed of each code block, by the block's outermost element. */
  const shown = new Map();
  const changes = new MutationObserver(followBlocks);

  /** Shows an embed after each `raft` code block. The block is only hidden, because a framework may own it. */
  function followBlocks() {
    const present = [];
    for (const block of document.querySelectorAll(BLOCKS)) {
      if (present.at(-1)?.contains(block)) continue;
      const outer = block.closest('pre') ?? block;
      present.push(outer);
      followBlock(block, outer);
    }

    for (const [outer, { element, display, id }] of shown) {
      if (present.includes(outer)) continue;
      shown.delete(outer);
      element.remove();
      outer.style.display = display;
      if (id) outer.id ||= id;
    }
  }

  function followBlock(block, outer) {
    const state = shown.get(outer) ?? { display: outer.style.display };
    shown.set(outer, state);
    if (state.element?.isConnected && outer.nextElementSibling !== state.element) outer.after(state.element);
    if (state.block === outer.outerHTML) return;

    const element = embedOf(block);
    state.id = outer.id || state.id;
    if (state.id) element.id = state.id;
    if (state.embed !== element.outerHTML) {
      state.element?.remove();
      state.element = element;
      state.embed = element.outerHTML;
      outer.after(element);
    }

    outer.removeAttribute('id');
    outer.style.setProperty('display', 'none', 'important');
    state.block = outer.outerHTML;
    changes.observe(outer, { attributes: true, characterData: true, subtree: true });
  }

  if (!customElements.get('raft-playground')) {
    customElements.define('raft-playground', RaftPlayground);
    // Sites with client-side navigation add blocks later. A block that is still being parsed is incomplete.
    const watch = () => {
      followBlocks();
      changes.observe(document.documentElement, { childList: true, subtree: true });
    };
    if (document.readyState === 'loading') addEventListener('DOMContentLoaded', watch);
    else watch();
  }
})();
