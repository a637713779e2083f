// The work of the main thread in each frame, from Chromium's trace.

/** @typedef {{ name: string, ph: string, pid: number, tid: number, ts: number, dur: number, tdur?: number, args: { elementCount?: number } }} TraceEvent */
/** The processor time of a frame and of its parts in milliseconds, and the number of restyled elements.
 * @typedef {{ total: number, script: number, style: number, layout: number, paint: number, restyled: number }} Frame */

const PARTS = {
  script: ['FireAnimationFrame', 'RunMicrotasks', 'FunctionCall', 'TimerFire'],
  style: ['UpdateLayoutTree'],
  layout: ['Layout'],
  paint: ['PrePaint', 'Paint', 'Layerize', 'Commit'],
};

/** The time of these events, without those that lie inside another. It is the thread's, which a busy machine does not stretch.
 * @param {TraceEvent[]} events */
function milliseconds(events) {
  let end = 0;
  let sum = 0;
  for (const event of events) {
    if (event.ts < end) continue;
    end = event.ts + event.dur;
    sum += event.tdur ?? event.dur;
  }
  return sum / 1_000;
}

/** @param {TraceEvent[]} events @returns {Frame[]} */
function framesOf(events) {
  const fired = events.filter((it) => it.name === 'FireAnimationFrame' && it.ph === 'X');
  const own = events.filter((it) => it.ph === 'X' && it.pid === fired[0]?.pid && it.tid === fired[0]?.tid);
  own.sort((a, b) => a.ts - b.ts || b.dur - a.dur);
  const starts = fired.map((it) => it.ts).sort((a, b) => a - b);
  return starts.slice(0, -1).map((start, place) => {
    const within = own.filter((it) => start <= it.ts && it.ts < starts[place + 1]);
    const time = (/** @type {string[]} */ names) => milliseconds(within.filter((it) => names.includes(it.name)));
    const restyled = within.filter((it) => PARTS.style.includes(it.name)).reduce((sum, it) => sum + (it.args.elementCount ?? 0), 0);
    const total = time(Object.values(PARTS).flat());
    return { total, script: time(PARTS.script), style: time(PARTS.style), layout: time(PARTS.layout), paint: time(PARTS.paint), restyled };
  });
}

/** The frames of a page while `during` runs. @param {import('playwright-core').Page} page @param {() => Promise<unknown>} during */
export async function traceFrames(page, during) {
  const session = await page.context().newCDPSession(page);
  /** @type {TraceEvent[]} */
  const events = [];
  session.on('Tracing.dataCollected', ({ value }) => events.push(.../** @type {TraceEvent[]} */ (/** @type {unknown} */ (value))));
  const complete = new Promise((done) => { session.once('Tracing.tracingComplete', done); });
  await session.send('Tracing.start', { transferMode: 'ReportEvents', traceConfig: { includedCategories: ['devtools.timeline', 'v8.execute'] } });
  await during();
  await session.send('Tracing.end');
  await complete;
  return framesOf(events);
}

/** A quantile of one value of these frames. @param {Frame[]} frames @param {keyof Frame} name @param {number} share */
export function quantileOf(frames, name, share) {
  const values = frames.map((it) => it[name]).sort((a, b) => a - b);
  return values[Math.min(values.length - 1, Math.floor(values.length * share))];
}
