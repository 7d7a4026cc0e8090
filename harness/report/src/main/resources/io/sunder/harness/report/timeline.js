
// The timeline: a time axis and lanes of bars, which stay at the top of the window while a tab scrolls.

const describeState = ([, leader, epoch, isr]) =>
  (leader < 0 ? 'no leader' : 'leader ' + leader) + (epoch < 0 ? '' : ', epoch ' + epoch) + (isr.length ? ', ISR ' + isr : '');

/** Returns the times to label on an axis in an element of the given width, and the number of decimals that they need. */
function timeTicks(width) {
  const {from, to} = report.selection;
  const least = (to - from) * 64 / Math.max(64, width - parseInt(cssValue('left')));
  const step = [1, 2, 5, 10].map(factor => factor * 10 ** Math.floor(Math.log10(least))).find(each => each >= least);
  const first = Math.ceil(from / step);
  return {
    times: Array.from({length: Math.floor(to / step) - first + 1}, (_, i) => (first + i) * step),
    digits: Math.max(0, 3 - Math.floor(Math.log10(step) + 1e-9)),
  };
}

report.tab('timeline', root => {
  const timeline = new Timeline(root);
  return changed => {
    if (changed.has('lanes')) timeline.collapse(!report.selection.lanes);
    if (changed.has('partition') || changed.has('layout')) timeline.build();
    if (['partition', 'from', 'to', 'layout'].some(name => changed.has(name))) timeline.place();
    timeline.point();
  };
});

class Timeline {
  constructor(root) {
    Object.assign(this, {root, lanes: byId('lanes'), axis: byId('axis'), text: document.createElement('canvas').getContext('2d')});
    report.data.partitions.forEach(({key}) => element(byId('partition'), 'option', key).value = key);
    byId('partition').hidden = !report.data.partitions.length;
    report.bind('partition', 'partition');
    document.querySelectorAll('[data-key]').forEach(button => button.onclick = () => this.press(button.dataset.key));
    root.onkeydown = event => {
      if (!event.ctrlKey && !event.metaKey && !event.altKey && this.press(event.key)) event.preventDefault();
    };
    byId('collapse').onclick = () => report.select({lanes: !report.selection.lanes});
    addEventListener('click', ({target}) => target.matches('.bar, .marker') || byId('picked').replaceChildren());
    [this.axis, this.lanes].forEach(area => this.listen(area));
  }

  collapse(collapsed) {
    this.root.classList.toggle('collapsed', collapsed);
    Object.assign(byId('collapse'), {ariaExpanded: !collapsed, textContent: collapsed ? 'Show lanes' : 'Hide lanes'});
  }

  /** A click selects a time, a drag zooms to a range, and the wheel zooms while Ctrl is held. */
  listen(area) {
    let start;
    let dragged = false;
    const range = event => [this.timeAt(start), this.timeAt(event)].sort((a, b) => a - b);
    area.onpointerdown = event => [start, dragged] = [event.button ? undefined : event, false];
    addEventListener('pointermove', event => {
      if (!start || !(dragged ||= Math.abs(event.clientX - start.clientX) > 5)) return;
      const [left, right] = range(event).map(time => this.share(time));
      Object.assign(byId('brush'), {hidden: false, style: `--at: ${left}; --length: ${right - left}`});
    });
    ['pointerup', 'pointercancel'].forEach(type => addEventListener(type, event => {
      if (start && dragged && type === 'pointerup') report.select({from: range(event)[0], to: range(event)[1]});
      start = undefined;
      byId('brush').hidden = true;
    }));
    area.addEventListener('click', event => {
      if (dragged && event.detail) event.stopPropagation();
      else if (!event.target.closest('button, .name')) this.pick(this.timeAt(event), '');
    }, true);
    area.addEventListener('wheel', event => {
      if (!event.ctrlKey && !event.metaKey) return;
      event.preventDefault();
      report.scale(this.timeAt(event), event.deltaY > 0 ? 1.25 : 0.8);
    }, {passive: false});
  }

  timeAt({clientX}) {
    const {left, width} = this.axis.getBoundingClientRect();
    const {from, to} = report.selection;
    return from + (to - from) * Math.min(1, Math.max(0, (clientX - left) / width));
  }

  /** Returns the position of a time: 0 at the left edge and 1 at the right edge. */
  share(time) {
    return (time - report.selection.from) / (report.selection.to - report.selection.from);
  }

  press(key) {
    const {time, from, to} = report.selection;
    const span = to - from;
    const centre = time > from && time < to ? time : from + span / 2;
    const action = {
      '+': () => report.scale(centre, 0.5),
      '=': () => report.scale(centre, 0.5),
      '-': () => report.scale(centre, 2),
      '0': () => report.select({from: report.data.from, to: report.data.to}),
      ArrowLeft: () => report.select({from: from - span / 4, to: to - span / 4}),
      ArrowRight: () => report.select({from: from + span / 4, to: to + span / 4}),
      ArrowUp: () => this.focusBar(-1),
      ArrowDown: () => this.focusBar(1),
    }[key];
    action?.();
    return Boolean(action);
  }

  /** Moves the focus to the previous or next bar. There are too many for each to be a stop of the Tab key. */
  focusBar(direction) {
    const bars = [...this.lanes.querySelectorAll('button:not([hidden])')];
    const next = bars[Math.max(0, Math.min(bars.indexOf(document.activeElement) + direction, bars.length - 1))];
    next?.focus({preventScroll: true});
    next?.scrollIntoView({block: 'nearest'});
  }

  /** Selects a time, and describes what was clicked. "link" is the text and the target of a link that follows the description. */
  pick(time, description, link) {
    report.select({time});
    byId('picked').textContent = description;
    if (link) element(byId('picked'), 'a', link[0]).href = link[1];
  }

  /** Draws the selected time, and shows it in UTC, as the server logs do. */
  point() {
    const {time} = report.selection;
    const share = this.share(time);
    for (const cursor of document.querySelectorAll('.cursor')) {
      Object.assign(cursor, {hidden: share < 0 || share > 1, style: `--at: ${share}`});
    }
    byId('now').textContent = seconds(time);
    byId('clock').textContent = report.data.started ? new Date(report.data.started + time).toISOString().slice(11) : '';
    // A partly hidden tick label would read as another time.
    const [now, axis] = [byId('now'), this.axis].map(node => node.getBoundingClientRect());
    const ticks = [...this.axis.querySelectorAll('.tick')].map(tick => [tick, tick.getBoundingClientRect()]);
    for (const [tick, {left, right}] of ticks) tick.classList.toggle('covered', right > axis.right || (right > now.left && left < now.right));
  }

  build() {
    this.bars = [];
    this.lanes.querySelectorAll('.lane').forEach(lane => lane.remove());
    // The scrollbar of the lanes must not shift them against the axis.
    this.lanes.style.width = byId('ruler').clientWidth + 'px';
    this.text.font = cssValue('bar-font');
    new Lanes(this).draw();
  }

  lane(name, kind = '', shortName = name) {
    const lane = element(this.lanes, 'div', '', 'lane ' + kind);
    element(lane, 'span', this.text.measureText(name).width + 10 > this.axis.offsetLeft ? shortName : name, 'name').title = name;
    return element(lane, 'div');
  }

  /**
   * Adds a bar, or a marker if "to" is undefined. "labels" are in order of decreasing length. The first that fits is shown, because
   * a clipped label, such as "ISR 1,2" for "ISR 1,2,3", would be false. If none fits, there may be room beside the bar, until the time "free",
   * or before a marker, from the time "freeSince". From the time "covered", something else is drawn on top of the bar.
   */
  bar(lane, {from, to, free, freeSince, covered = Infinity}, labels, description, colour, kind = '') {
    const node = element(lane, 'button', '', (to === undefined ? 'marker ' : 'bar ') + kind);
    Object.assign(node, {title: description, tabIndex: -1});
    node.style.setProperty('--colour', `var(--${colour})`);
    node.onclick = () => this.pick(from, description);
    const margin = to === undefined ? 500 : (to - from) / 10 + 50;
    node.ondblclick = () => report.select({from: from - margin, to: (to ?? from) + margin});
    this.bars.push({node, from, to, free, freeSince, covered, labels});
    return node;
  }

  place() {
    const {from, to} = report.selection;
    const width = this.axis.clientWidth;
    for (const bar of this.bars) {
      const left = Math.max(0, this.share(bar.from));
      const lengthTo = time => Math.min(1, this.share(time)) - left;
      const length = bar.to === undefined ? 0 : lengthTo(bar.to);
      bar.node.hidden = (bar.to ?? bar.from) < from || bar.from > to;
      if (bar.node.hidden) continue;
      bar.node.style.left = 100 * left + '%';
      if (bar.to !== undefined) bar.node.style.width = 100 * length + '%';
      const fits = (label, room) => this.text.measureText(label).width <= room;
      const inside = label => fits(label, Math.min(length, lengthTo(bar.covered)) * width - 8);
      const label = bar.labels.find(each => inside(each) || fits(each, (lengthTo(bar.free ?? bar.from) - length) * width - 18)) ?? '';
      const roomBefore = !label && bar.to === undefined ? (left - Math.max(0, this.share(bar.freeSince ?? bar.from))) * width - 18 : 0;
      const before = bar.labels.find(each => fits(each, roomBefore));
      bar.node.textContent = before ?? label;
      bar.node.ariaLabel = [bar.node.textContent, bar.node.title].filter(Boolean).join(': ');
      bar.node.classList.toggle('before', Boolean(before));
      bar.node.classList.toggle('beside', Boolean(label) && !inside(label));
    }
    const {times, digits} = timeTicks(byId('ruler').clientWidth);
    this.axis.querySelectorAll('.tick').forEach(tick => tick.remove());
    times.forEach(time => element(this.axis, 'span', seconds(time, digits), 'tick').style.left = 100 * this.share(time) + '%');
    byId('range').value = seconds(from) + ' to ' + seconds(to);
  }
}
