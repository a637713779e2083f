// The optional script of the course's static pages: the reader's theme and progress, the search, the typeface and the player's download.
// `web/src/ports/storage.rs` has the same keys, and `view/src/state/course_progress.rs` the same rules for the progress.
{
  /** @typedef {{ finished?: string[], reading?: [string, number] | null }} Progress */

  const root = document.documentElement;
  const HOME = root.dataset.playground ?? '';
  const PROGRESS = 'raft-playground.lessons';

  const savesData = Reflect.get(navigator, 'connection')?.saveData || window.matchMedia('(prefers-reduced-data: reduce)').matches;
  const mayDownload = !savesData && location.protocol !== 'file:';

  // The fallback has the same measures, so the page does not wait for its typeface.
  if (mayDownload) {
    new window.FontFace('Inter', `url("${HOME}inter.woff2")`, { weight: '400 700' }).load().then((face) => document.fonts.add(face), () => {});
  }

  /** @param {string} key */
  const recall = (key) => {
    try {
      return localStorage.getItem(key);
    } catch {
      return null;
    }
  };

  /** @param {string} key @param {string} value */
  const keep = (key, value) => {
    try {
      localStorage.setItem(key, value);
    } catch {
      // A full or forbidden storage forgets.
    }
  };

  /** A value about this page that survives a reload. @param {string} name */
  const recallHere = (name) => {
    try {
      return JSON.parse(window.sessionStorage.getItem(`raft-playground.${name}:${location.pathname}`) ?? 'null');
    } catch {
      return null;
    }
  };

  /** @param {string} name @param {unknown} value */
  const keepHere = (name, value) => {
    try {
      window.sessionStorage.setItem(`raft-playground.${name}:${location.pathname}`, JSON.stringify(value));
    } catch {
      // A full or forbidden storage forgets.
    }
  };

  /** The stored progress; none if it is not understood, so that it is never overwritten. @returns {Progress | undefined} */
  const readProgress = () => {
    try {
      const progress = JSON.parse(recall(PROGRESS) ?? '{}');
      return Array.isArray(progress.finished ?? []) ? progress : undefined;
    } catch {
      return undefined;
    }
  };

  /** Notes that a step is being read. The reader's own lessons stay as they are. @param {string} lesson @param {number} place @param {boolean} isLast */
  const follow = (lesson, place, isLast) => {
    const progress = readProgress();
    if (!progress) return;
    const finished = [...new Set([...progress.finished ?? [], ...isLast ? [lesson] : []])];
    keep(PROGRESS, JSON.stringify({ ...progress, finished, reading: isLast ? null : [lesson, place] }));
  };

  const watchSteps = () => {
    const list = document.querySelector('.steps');
    const lesson = list?.getAttribute('data-lesson');
    if (!list || !lesson) return;
    const steps = [...list.querySelectorAll('.step')];
    const title = document.querySelector('h1');
    const end = document.querySelector('.try');
    let furthest = -1;
    let hasBegun = recallHere('begun') === true;

    // An article is finished by scrolling from its title to its end, or by going on to the next one.
    const observer = new window.IntersectionObserver((changes) => {
      const seen = changes.filter((it) => it.isIntersecting).map((it) => it.target);
      const place = Math.max(furthest, ...seen.map((it) => steps.indexOf(it)));
      if (place > furthest) follow(lesson, place, false);
      furthest = place;

      if (hasBegun && seen.some((it) => it === end)) finish();
      hasBegun ||= seen.some((it) => it === title);
      keepHere('begun', hasBegun);
    });
    const finish = () => {
      observer.disconnect();
      follow(lesson, steps.length - 1, true);
    };

    for (const part of [title, ...steps, end]) if (part) observer.observe(part);
    document.querySelector('a[rel=next]')?.addEventListener('click', finish);
  };

  /** Blurs the text below a question, which often gives its answer, until the reader chooses or scrolls past it. */
  const watchQuestions = () => {
    const observer = new window.IntersectionObserver((changes) => {
      for (const { target, isIntersecting, boundingClientRect } of changes) {
        const isPassed = boundingClientRect.top < 0;
        target.parentElement?.classList.toggle('is-asking', isIntersecting && !isPassed);
        if (isPassed) observer.unobserve(target);
      }
    }, { threshold: [0, 1] });
    for (const heading of document.querySelectorAll('.question h2')) observer.observe(heading);
  };

  /** Remembers the clicks that have won each task, and repeats them at the next visit. */
  const watchTasks = () => {
    for (const [position, task] of document.querySelectorAll('.raft-task').entries()) {
      const player = /** @type {import('../embed.d.ts').RaftPlaygroundElement | null} */ (task.closest('raft-playground'));
      // All languages of an article have the same tasks.
      const key = `raft-playground.task.${location.pathname.split('/').at(-1)?.replace(/\.html$/, '')}.${position}`;
      const won = recall(key)?.match(/\d+/g)?.map(Number) ?? [];
      let hasClicks = false;

      player?.addEventListener('task', ({ detail }) => {
        // The player reports its start before the clicks are repeated, and after Start again.
        if (detail.won || hasClicks && detail.clicks === 0) keep(key, detail.pressed.join(' '));
        hasClicks = detail.clicks > 0;
      });
      if (won.length === 0) continue;
      player?.addEventListener('buttonsready', () => {
        for (const button of won) task.querySelectorAll('button')[button]?.click();
      }, { once: true });
    }
  };

  const markFinished = () => {
    const finished = readProgress()?.finished ?? [];
    for (const item of document.querySelectorAll('li[data-lesson]')) {
      item.querySelector('.done')?.toggleAttribute('hidden', !finished.includes(item.getAttribute('data-lesson') ?? ''));
    }
  };

  const loadElement = () => {
    if (document.querySelector('script[src]')) return;
    document.head.append(Object.assign(document.createElement('script'), { src: `${HOME}embed.js` }));
  };

  /** Keeps a click on a task until its element can take it. One on the picture presses the first button. @param {MouseEvent} event */
  const keepEarlyClick = (event) => {
    const { target } = event;
    if (!(target instanceof window.Element) || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const player = target.closest('raft-playground');
    const first = player?.querySelector('.raft-task:not([data-ready])')?.querySelector('button');
    const button = target.closest('svg') ? first : target.closest('button');
    if (!first || !button) return;

    event.preventDefault();
    button.ariaBusy = 'true';
    loadElement();
    player?.addEventListener('buttonsready', () => button.click(), { once: true });
  };

  /** Lets the figures play, and fetches the player into the browser's cache, unless the reader saves data. */
  const loadPlayer = () => {
    if (!mayDownload || !document.querySelector('main:not(.manual) .steps, .example raft-playground')) return;
    loadElement();
    for (const file of ['', ...root.dataset.player?.split(' ') ?? []]) {
      fetch(HOME + file, { priority: 'low' }).then((response) => response.blob()).catch(() => {});
    }
  };

  /** Opens the dialog at once, so that it takes typing while its code and its index load. */
  const openSearch = () => {
    const dialog = document.querySelector('dialog');
    if (!dialog || dialog.open) return;
    dialog.showModal();
    dialog.querySelector('input')?.select();
    import(`${HOME}course/search.js`).then((module) => module.connect(dialog)).catch(() => {
      dialog.querySelector('p')?.replaceChildren(dialog.dataset.failed ?? '');
    });
  };

  /** Copies a block of the manual; of a terminal's, only the commands. @param {HTMLElement} button */
  const copy = async (button) => {
    const code = button.closest('.source')?.querySelector('code');
    if (!code) return;
    const commands = [...code.querySelectorAll('.token-command')].map((it) => it.textContent);
    try {
      await navigator.clipboard.writeText(commands.join('\n') || code.innerText);
      button.textContent = 'Copied';
    } catch {
      window.getSelection()?.selectAllChildren(code);
      button.textContent = 'Press Ctrl+C';
    }
    setTimeout(() => button.replaceChildren('Copy'), 2000);
  };

  const toggleTheme = () => {
    const isDark = root.dataset.theme === 'dark' || root.dataset.theme !== 'light' && window.matchMedia('(prefers-color-scheme: dark)').matches;
    root.dataset.theme = isDark ? 'light' : 'dark';
    keep('raft-playground.theme', root.dataset.theme);
  };

  const closeMenu = () => document.querySelector('.site-menu')?.removeAttribute('open');

  /** Opens the search for the playground, which has none of its own. Closing it without a result returns there. */
  const openLinkedSearch = () => {
    const dialog = document.querySelector('dialog');
    if (!dialog || location.hash !== '#search' || document.getElementById('search')) return;
    dialog.addEventListener('close', () => dialog.returnValue || history.back(), { once: true });
    openSearch();
  };

  /** @param {KeyboardEvent} event */
  const onKey = (event) => {
    const { key, target } = event;
    if (key === 'Escape') closeMenu();
    if (event.isComposing || !document.querySelector('dialog')) return;

    if (target instanceof window.HTMLInputElement) {
      // Enter opens the first result, as soon as there is one.
      const dialog = target.closest('dialog');
      if (key !== 'Enter' || !dialog) return;
      event.preventDefault();
      dialog.dataset.entered = target.value;
      target.dispatchEvent(new window.Event('input'));
    } else if (key === '/' || key === 'k' && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      openSearch();
    }
  };

  addEventListener('click', (event) => {
    const { target } = event;
    if (!(target instanceof HTMLElement)) return;
    if (target.matches('.theme')) toggleTheme();
    if (target.matches('.copy')) copy(target);
    if (target.matches('.side a')) closeMenu();
    if (target.matches('dialog') || target.closest('dialog :is(a, button)')) target.closest('dialog')?.close(target.closest('a')?.href);
    if (target.closest('.site-search')) {
      event.preventDefault();
      openSearch();
    }
  });
  addEventListener('keydown', onKey);
  addEventListener('DOMContentLoaded', openLinkedSearch);
  addEventListener('DOMContentLoaded', watchTasks);

  root.dataset.theme = recall('raft-playground.theme') ?? '';
  // The playground opens in the language of the page, also in a new tab.
  for (const type of ['click', 'auxclick', 'contextmenu']) {
    addEventListener(type, ({ target }) => {
      if (target instanceof HTMLElement && target.closest(`a[href^="${HOME}#"]`)) keep('raft-playground.language', root.lang);
    });
  }
  addEventListener('beforeprint', () => {
    for (const fold of document.querySelectorAll('.steps .fold')) fold.toggleAttribute('open', true);
  });
  addEventListener('click', keepEarlyClick);
  addEventListener('pageshow', markFinished);
  addEventListener('load', () => {
    watchSteps();
    watchQuestions();
    requestAnimationFrame(() => setTimeout(loadPlayer));
  });
}
