// <raft-playground>. Its state is what was opened, its attributes, and what the reader has done since. The player and
// the shadow tree derive from those in `#update`, which follows every change.

import { ATTRIBUTES, MOMENTS, optionsOf, startsWhenSeen } from './options.js';
import { isSeen, parsed, script, unwatch, watch } from './page.js';
import { Player } from './player.js';
import { loadScript } from './scripts.js';
import { addressOf, fragmentOf, isPuzzle, linkTo, mistakeIn, sourceOf, withRun } from './source.js';
import { View } from './view.js';

/** @import { RaftPlaygroundElement, RaftPlaygroundEvents, RaftPlaygroundState } from '../embed.d.ts' */

/**
 * @typedef {object} State
 * @property {string} written the source that the element names
 * @property {string} source the source that is open: that one, or the last of `open()`
 * @property {Set<string>} ignored the attributes that were written for another run
 * @property {string} progress the reader's actions and moment, as the player has reported them
 * @property {boolean} [resumes] true if playback starts when the element is next seen; unset until the first player
 * @property {RaftPlaygroundEvents['task']} [task]
 * @property {{ message: string, retry?: () => void }} [failure]
 */

/** The heights of a player that has yet to report its own. Those of a puzzle are in `crates/view-figure/src/puzzle/figure.rs`. */
const DEFAULT_HEIGHT = 360;
const PUZZLE_HEIGHT = 542;
const NARROW_PUZZLE_HEIGHT = 658;
const NARROW_WIDTH = 560;

const ignore = () => {};

/** @param {string} source @returns {State} */
const stateOf = (source) => ({ written: source, source, ignored: new Set(), progress: '' });

/** @implements {RaftPlaygroundElement} */
export class Playground extends HTMLElement {
  static observedAttributes = ATTRIBUTES;

  #state = stateOf('');
  /** @type {Player | undefined} */
  #player;
  #view = new View(this);
  /** True once a click or a script has asked for the player. */
  #isRequested = false;
  /** True once it has been in the document with all its contents. */
  #isComplete = false;
  #wasVisible = false;
  /** The picture inside, with the source that the element named when it first had that picture. @type {{ node: Element | null, source: string }} */
  #picture = { node: null, source: '' };
  /** The player's own height, and whether it scrolls in the place of a lower picture. @type {{ pixels: number, isCapped: boolean } | undefined} */
  #height;

  constructor() {
    super();
    new MutationObserver(() => this.#readSource()).observe(this, { childList: true, characterData: true, subtree: true });

    this.addEventListener('click', (event) => {
      if (this.#view.button.hidden || event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      this.play().catch(ignore);
    });
  }

  connectedCallback() {
    watch(this, () => this.#update());
    addEventListener('beforeprint', this.#keepWidth);
    this.#readSource();
    parsed.then(() => {
      this.#readSource();
      this.#isComplete = true;
      if (this.querySelector('.raft-task')) this.#showTask();
    });
  }

  disconnectedCallback() {
    unwatch(this);
    removeEventListener('beforeprint', this.#keepWidth);
    this.#stop('The playground was removed from the document.');
  }

  /** @param {string} name */
  attributeChangedCallback(name) {
    this.#state.ignored.delete(name);
    this.#readSource();
  }

  play() {
    return this.#control('play');
  }

  pause() {
    return this.#control('pause');
  }

  /** @param {number} ms */
  seek(ms) {
    return this.#control('seek', ms);
  }

  /** @param {string} text */
  act(text) {
    return this.#ask('act', text);
  }

  /** @param {number} button */
  press(button) {
    return this.#ask('press', button);
  }

  reset() {
    return this.#control('reset');
  }

  /** @returns {Promise<RaftPlaygroundState>} */
  state() {
    return this.#ask('state');
  }

  /** @param {string} run */
  async open(run) {
    this.#readSource();
    const state = this.#state;
    const source = withRun(state.source, `${run}`);
    await this.#control('open', fragmentOf(source));

    Object.assign(state, { source, ignored: new Set(MOMENTS), progress: '' });
    this.#update();
  }

  /** Makes a call that decides whether the run plays, in place of `autoplay`. @param {string} ask @param {unknown} [argument] */
  async #control(ask, argument) {
    this.#readSource();
    const state = this.#state;
    const { resumes } = state;
    state.resumes = false;
    try {
      await this.#ask(ask, argument);
    } catch (error) {
      state.resumes ||= resumes;
      throw error;
    }
  }

  /** @param {string} ask @param {unknown} [argument] */
  async #ask(ask, argument) {
    if (!this.isConnected) throw new Error('The playground is not in the document.');
    this.#isRequested = true;
    this.#readSource();

    const { failure } = this.#state;
    if (failure && !this.#player?.isReady) throw new Error(failure.message);
    return this.#player?.ask(ask, argument);
  }

  /** Opens the source that the element names, if that is another one now. */
  #readSource() {
    const source = sourceOf(this);
    const node = this.querySelector('.raft-figure, svg, img');
    if (node !== this.#picture.node || !this.#isComplete) this.#picture = { node, source };

    if (source === this.#state.written) this.#update();
    else this.#replaceState(stateOf(source));
  }

  /** @param {State} state */
  #replaceState(state) {
    if (this.#isComplete) this.#stop('The playground has opened another run.');
    this.#state = state;
    this.#update();
  }

  /** Removes the player, and keeps what another needs to continue. @param {string} reason */
  #stop(reason) {
    if (this.#player?.isPlaying) this.#state.resumes = true;
    this.#player?.unload();
    this.#player?.rejectCalls(reason);
    this.#player = undefined;
    this.#state.failure = undefined;
  }

  #update() {
    if (!this.isConnected) return;
    const state = this.#state;
    const isVisible = isSeen(this);
    const loadsOnClick = this.#loadsOnClick();
    if (this.#isRequested || (isVisible && !loadsOnClick)) this.#player ??= this.#start(new Player());

    const player = this.#player;
    const options = this.#options();
    for (const call of player?.setOptions(options) ?? []) {
      call.catch(({ message }) => {
        if (player === this.#player && !state.failure) this.#emit('error', { says: message });
      });
    }
    this.#followVisibility(isVisible);

    const picture = this.#picture.source === state.source ? this.#picture.node : null;
    this.#view.draw({
      title: this.title,
      link: linkTo(state.source),
      options,
      picture,
      height: this.getAttribute('height') ?? String(this.#fittedHeight(picture, isVisible)),
      player,
      loadsOnClick,
      hasTask: state.task ? state.task.buttons.length > 0 : Boolean(picture && this.querySelector('.raft-task')),
      failure: state.failure,
    });
  }

  /** True unless the player loads when it is seen. The error of a code block needs no click. */
  #loadsOnClick() {
    return (this.getAttribute('load') ?? script?.dataset.load) === 'click' && !this.dataset.error;
  }

  /** The player's options. It gets no `autoplay` that the element carries out itself. */
  #options() {
    const options = optionsOf(this, this.#state.ignored);
    if (startsWhenSeen(options)) delete options.autoplay;
    return options;
  }

  /** Gives a player a new frame, for the current state. It takes calls at once. @param {Player} player */
  #start(player) {
    player.unload();
    this.#load(player).catch(({ message }) => {
      if (player === this.#player) this.#fail(message);
    });
    return player;
  }

  /** @param {Player} player */
  async #load(player) {
    // The wait also lets a script set several attributes before any of them counts.
    await parsed;
    const state = this.#state;
    if (player !== this.#player) return;
    const mistake = mistakeIn(this, state.written);
    if (mistake) return this.#fail(mistake, false);

    const url = await addressOf(state.source);
    if (player !== this.#player) return;

    state.resumes ??= startsWhenSeen(optionsOf(this, state.ignored));
    player.load(url, this.#options(), state.progress, {
      onEvent: (name, detail) => this.#onEvent(player, name, detail),
      onFailure: (message) => this.#fail(message),
      onReload: () => this.#start(player),
    });
    this.#view.add(player.frame);
  }

  /** Shows why the figure does not work. A frame stays, in case it is only late. @param {string} message */
  #fail(message, canRetry = true) {
    const retry = () => {
      this.#stop(message);
      this.#update();
      if (this.#loadsOnClick()) this.play().catch(ignore);
    };
    // A player works without the buttons of its task.
    if (!this.#player?.isReady) this.#player?.rejectCalls(message);
    this.#state.failure = { message, retry: canRetry ? retry : undefined };
    this.#update();
    this.#emit('error', { says: message });
  }

  /** @param {Player} player @param {string} name @param {any} detail */
  #onEvent(player, name, detail) {
    const state = this.#state;
    if (name === 'progress') state.progress = detail.progress;
    if (name === 'time') player.isPlaying = detail.playing;
    if (name === 'ready') {
      player.isReady = true;
      state.failure = undefined;
    }
    if (name === 'task') {
      state.task = detail;
      this.#showTask();
    }
    if (name === 'resize') {
      this.#height = { pixels: detail.height, isCapped: this.#height?.isCapped ?? true };
      player.frame.style.setProperty('--raft-height', `${detail.height}px`);
    }

    if (['ready', 'task', 'resize'].includes(name)) this.#update();
    if (name !== 'progress') this.#emit(name, detail);
  }

  /** Pauses when the element disappears, and plays on when it appears. @param {boolean} isVisible */
  #followVisibility(isVisible) {
    const player = this.#player;
    const hasDisappeared = this.#wasVisible && !isVisible;
    this.#wasVisible = isVisible;
    if (!player?.isReady) return;

    if (isVisible && this.#state.resumes) {
      this.#state.resumes = false;
      player.isPlaying = true;
      player.ask('play').catch(ignore);
    } else if (hasDisappeared && player.isPlaying) {
      this.#state.resumes = true;
      player.ask('pause').catch(ignore);
    }
  }

  /** The height of the player: its own, unless growing to that would move text that is being read. @param {Element | null} picture @param {boolean} isVisible */
  #fittedHeight(picture, isVisible) {
    const figureHeight = picture?.matches('.raft-figure') ? picture.clientHeight : 0;
    const height = this.#height;
    if (!height) {
      const puzzleHeight = this.clientWidth > NARROW_WIDTH ? PUZZLE_HEIGHT : NARROW_PUZZLE_HEIGHT;
      return figureHeight || (isPuzzle(this.#state.source) ? puzzleHeight : DEFAULT_HEIGHT);
    }

    const hasFocus = this.shadowRoot?.activeElement === this.#player?.frame;
    height.isCapped &&= figureHeight > 0 && figureHeight < height.pixels && isVisible && !hasFocus;
    return height.isCapped ? figureHeight : height.pixels;
  }

  #showTask() {
    loadScript('task').then(({ show }) => show(this, this.#state.task), ({ message }) => this.#fail(message));
  }

  /** A player is not laid out again for the paper, so it keeps the width that it has on the screen. A hidden one has none. */
  #keepWidth = () => this.style.setProperty('--raft-width', this.clientWidth ? `${this.clientWidth}px` : '');

  /** @param {string} name @param {unknown} detail */
  #emit(name, detail) {
    this.dispatchEvent(new CustomEvent(name, { detail }));
  }
}
