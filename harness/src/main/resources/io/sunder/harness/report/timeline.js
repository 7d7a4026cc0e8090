
// The timeline: lanes of bars and charts that zoom together. All times are milliseconds since the run's start.
// Data from a history is only ever inserted as text, never as HTML.

const byId = id => document.getElementById(id);
const seconds = (ms, digits = 3) => (ms / 1000).toFixed(digits) + ' s';
const cssValue = name => getComputedStyle(byId('timeline')).getPropertyValue('--' + name).trim();
const brokerColour = broker => broker < 0 ? 'faint' : 'b' + broker % 6;
const describeState = ([, leader, epoch, isr]) =>
  (leader < 0 ? 'no leader' : 'leader ' + leader) + (epoch < 0 ? '' : ', epoch ' + epoch) + (isr.length ? ', ISR ' + isr : '');

function element(parent, tag, text = '', className = '') {
  return parent.appendChild(Object.assign(document.createElement(tag), {textContent: text, className}));
}

class Timeline {
  /** Clicks call on.record(record), on.extent(finding, extent) or on.moment(time, text). */
  constructor(data, on) {
    Object.assign(this, {data, on, root: byId('timeline'), from: data.from, to: data.to, charts: []});
    this.dots = data.records.filter(record => record.sent && record.completed).sort((a, b) => a.rank - b.rank);
    data.partitions.forEach(partition => element(byId('partition'), 'option', partition.key));
    byId('partition').onchange = byId('near').onchange = () => this.build();
    document.querySelectorAll('[data-key]').forEach(button => button.onclick = () => this.press(button.dataset.key));
    this.root.onkeydown = event => {
      if (!event.ctrlKey && !event.metaKey && !event.altKey && this.press(event.key)) event.preventDefault();
    };
    matchMedia('(prefers-color-scheme: dark)').onchange = () => this.build();
    addEventListener('resize', () => this.root.clientWidth !== this.width && this.build());
    this.build();
  }

  press(key) {
    const span = this.to - this.from;
    const centre = this.mark > this.from && this.mark < this.to ? this.mark : this.from + span / 2;
    const action = {
      '+': () => this.scale(centre, 0.5),
      '=': () => this.scale(centre, 0.5),
      '-': () => this.scale(centre, 2),
      '0': () => this.zoom(this.data.from, this.data.to),
      ArrowLeft: () => this.zoom(this.from - span / 4, this.to - span / 4),
      ArrowRight: () => this.zoom(this.from + span / 4, this.to + span / 4),
    }[key];
    action?.();
    return Boolean(action);
  }

  scale(centre, wanted) {
    const factor = Math.max(wanted, 2 / (this.to - this.from));
    this.zoom(centre - (centre - this.from) * factor, centre + (this.to - centre) * factor);
  }

  zoom(from, to) {
    const span = Math.min(Math.max(to - from, 2), this.data.to - this.data.from);
    this.from = Math.max(this.data.from, Math.min(from, this.data.to - span));
    this.to = this.from + span;
    this.charts.forEach(chart => chart.setScale('x', {min: this.from, max: this.to}));
    for (const bar of this.bars) {
      const left = Math.max(bar.from, this.from);
      bar.node.hidden = bar.to < this.from || bar.from > this.to;
      bar.node.style.left = 100 * (left - this.from) / span + '%';
      if (!bar.node.classList.contains('cut')) bar.node.style.width = 100 * (Math.min(bar.to, this.to) - left) / span + '%';
    }
    byId('range').value = seconds(this.from) + ' to ' + seconds(this.to);
  }

  /** Marks a time with a vertical line. Keyboard zoom centres on it. */
  point(time) {
    this.mark = time;
    this.charts.forEach(chart => chart.redraw(false));
  }

  build() {
    this.charts.forEach(chart => chart.destroy());
    Object.assign(this, {charts: [], bars: [], width: this.root.clientWidth});
    this.root.replaceChildren();
    this.faultLanes();
    this.data.partitions.forEach(partition => this.partitionLane(partition));
    this.data.findings.filter(finding => finding.extents.length).forEach(finding => this.findingLane(finding));
    const {from, step, counts, slowest} = this.data;
    const times = slowest.map((_, bucket) => from + bucket * step);
    const partition = this.data.partitions[byId('partition').selectedIndex];
    this.latencies(times);
    if (partition?.offsets.length) this.offsets(partition);
    if (partition && counts.read.some(Boolean)) {
      this.chart('Lag of the slowest consumer of ' + partition.key, 60, [times, partition.lag], [{label: 'offsets', colour: 'b0'}]);
    }
    const rates = [['ok', 'acknowledged', 'good'], ['read', 'read', 'b1'], ['info', 'outcome unknown', 'warn'], ['fail', 'failed', 'faint']];
    this.chart('Records per second', 115, [times, ...rates.map(([name]) => counts[name].map(count => count * 1000 / step))],
      rates.map(([, label, colour]) => ({label, colour})), {timeAxis: true});
    this.zoom(this.from, this.to);
  }

  lane(name) {
    const lane = element(this.root, 'div', '', 'lane');
    element(lane, 'span', name).title = name;
    return element(lane, 'div');
  }

  bar(lane, {from, to}, text, description, colour, kind = '') {
    const node = element(lane, 'button', text, 'bar ' + kind);
    node.title = node.ariaLabel = description;
    node.style.setProperty('--colour', `var(--${colour})`);
    node.onclick = () => this.on.moment(from, description);
    node.ondblclick = () => this.zoom(from - (to - from) / 10 - 50, to + (to - from) / 10 + 50);
    this.bars.push({node, from, to});
    return node;
  }

  /** Draws one lane per fault. If there are many, faults that do not overlap share a lane. */
  faultLanes() {
    const many = this.data.faults.length > 10;
    const lanes = [];
    for (const fault of this.data.faults) {
      const lane = many && lanes.find(free => free.until <= fault.from) || lanes[lanes.push({node: this.lane(many ? 'faults' : fault.id)}) - 1];
      lane.until = fault.to;
      this.bar(lane.node, fault, fault.what, `${fault.id}: ${fault.what}, ${fault.span}; ${fault.witness}`, 'fault', 'fault');
    }
  }

  partitionLane({key, states, cuts}) {
    const outages = this.data.outages.filter(outage => outage.key === key);
    if (!states.length && !outages.length && !cuts.length) return;
    const lane = this.lane(key);
    const full = states.reduce((max, state) => Math.max(max, state[3].length), 0);
    states.forEach((state, i) => this.bar(lane, {from: state[0], to: states[i + 1]?.[0] ?? this.data.to}, describeState(state),
      `${key} from ${seconds(state[0])}: ${describeState(state)}`, brokerColour(state[1]), state[3].length < full ? 'degraded' : ''));
    outages.forEach(outage => this.bar(lane, outage, '', `${key}: outage of ${outage.length}; ${outage.why}`, 'ink', 'outage'));
    const causes = new Set(this.data.findings.flatMap(finding => finding.extents).flatMap(extent => extent.causes).map(cause => cause.text));
    const cutLane = cuts.length && this.lane('truncations');
    cuts.forEach(([at, , , description]) => this.bar(cutLane, {from: at, to: at}, '\u2702', description, causes.has(description) ? 'bad' : 'faint', 'cut'));
  }

  findingLane(finding) {
    const lane = this.lane(finding.kind);
    for (const extent of finding.extents) {
      this.bar(lane, extent, extent.headline, extent.headline, finding.grade === 'violation' ? 'bad' : 'warn', 'anomaly')
        .onclick = () => this.on.extent(finding, extent);
    }
  }

  latencies(times) {
    const highest = 10 ** Math.ceil(Math.log10(Math.max(10, ...this.data.slowest)));
    const chart = this.chart('Send latency in ms, by completion time', 135, [times, this.data.slowest.map(ms => ms || null)],
      [{label: 'slowest', colour: 'rule'}], {
        scale: {distr: 3, range: () => [0.1, highest]},
        axis: {splits: () => [1, 10, 100, 1e3, 1e4, 1e5, 1e6].filter(ms => ms <= highest), filter: (_, splits) => splits},
        keys: [['acknowledged', 'dot'], ['failed or unknown', 'faint'], ['allowed anomaly', 'warn'], ['violation', 'bad']],
        draw: drawn => this.drawDots(drawn),
      });
    chart.root.id = 'latencies';
    chart.over.onclick = event => {
      let best = {distance: 14};
      for (const record of this.dots) {
        const [x, y] = this.place(chart, record, false);
        // Prefer an anomaly to the ordinary dots around it.
        const distance = Math.hypot(x - event.offsetX, y - event.offsetY) - (record.findings.length ? 6 : 0);
        if (distance < best.distance) best = {distance, record};
      }
      if (best.record) this.on.record(best.record);
    };
  }

  place(chart, {sent, completed}, onCanvas) {
    return [chart.valToPos(completed.at, 'x', onCanvas), chart.valToPos(Math.max(0.1, completed.at - sent.at), 'y', onCanvas)];
  }

  drawDots(chart) {
    const colours = ['dot', 'faint', 'warn', 'bad'].map(cssValue);
    const visible = this.dots.filter(({completed}) => completed.at >= this.from && completed.at <= this.to);
    let rank = -1;
    for (const record of visible) {
      if (record.rank !== rank) chart.ctx.fillStyle = colours[rank = record.rank];
      const size = (rank === 3 ? 7 : rank || visible.length < 2000 ? 3 : 1.5) * devicePixelRatio;
      const [x, y] = this.place(chart, record, true);
      chart.ctx.fillRect(x - size / 2, y - size / 2, size, size);
    }
  }

  offsets({key, offsets, cuts}) {
    // Zoom in on the anomaly: ten lost records among thousands would be less than a pixel.
    const lost = this.data.findings.flatMap(finding => finding.extents).find(extent => extent.key === key && extent.causes.length);
    byId('near').parentNode.hidden = !lost;
    const top = lost && Math.max(lost.last + 1, ...cuts.filter(cut => lost.causes.some(cause => cause.text === cut[3])).map(cut => cut[1]));
    const margin = lost && Math.max(2, (top - lost.first) / 5);
    const scale = lost && byId('near').checked ? {range: () => [Math.max(0, lost.first - margin), top + margin]} : {};
    const brokers = [...new Set(offsets.map(row => row[1]))].sort((a, b) => a - b);
    const now = brokers.flatMap(() => [null, null]);
    const columns = [[], ...now.map(() => [])];
    const note = at => [at, ...now].forEach((value, column) => columns[column].push(value));
    for (const [at, broker, end, mark] of offsets) {
      const i = 2 * brokers.indexOf(broker);
      note(at - 0.01);
      now[i] = end < 0 ? null : end;
      now[i + 1] = end < 0 ? null : mark >= 0 ? mark : now[i + 1] && Math.min(now[i + 1], end);
      note(at);
    }
    note(this.data.to);
    this.chart(`Log end offset of ${key} (dashed: high watermark; gap: no response)`, 140, columns, brokers.flatMap(broker =>
      [{label: 'broker ' + broker, colour: brokerColour(broker), width: 2}, {colour: brokerColour(broker), dash: [4, 4]}]), {
      scale, keys: lost ? [['offsets of the anomaly', 'bad']] : [], draw: chart => lost && this.drawBand(chart, lost.first, lost.last + 1),
    });
  }

  drawBand(chart, first, end) {
    const {left, top, width, height} = chart.bbox;
    const [high, low] = [end, first].map(offset => Math.min(top + height, Math.max(top, chart.valToPos(offset, 'y', true))));
    chart.ctx.fillStyle = cssValue('bad') + '30';
    chart.ctx.fillRect(left, high, width, low - high);
  }

  chart(title, height, columns, lines, {timeAxis, scale, axis, keys = [], draw} = {}) {
    const figure = element(this.root, 'figure');
    const caption = element(figure, 'figcaption', title);
    const key = (label, colour) => Object.assign(element(caption, 'span', label), {style: `--colour: var(--${colour})`});
    keys.forEach(each => key(...each));
    const legend = lines.map(line => line.label && key(line.label, line.colour));
    const axisStyle = {stroke: cssValue('faint'), grid: {stroke: cssValue('rule'), width: 1}, ticks: {show: false}};
    const chart = new uPlot({
      width: this.width, height, padding: [6, 12, timeAxis ? 0 : 6, 0], legend: {show: false},
      cursor: {y: false, points: {show: false}, drag: {setScale: false, dist: 4}, bind: {dblclick: () => () => this.press('0')}},
      scales: {x: {time: false}, y: scale ?? {range: (_, min, max) => [0, Math.max(1, max * 1.05)]}},
      axes: [
        {...axisStyle, size: timeAxis ? 40 : 0, space: 105, values: (_, ticks, i, space, step) => ticks.map(at => timeAxis ? this.tick(at, step) : '')},
        {...axisStyle, size: parseInt(cssValue('left')), space: 20, ...axis}],
      series: [{}, ...lines.map(line => ({...line, stroke: cssValue(line.colour), points: {show: false}, paths: uPlot.paths.stepped({align: 1})}))],
      hooks: {
        draw: [drawn => this.drawMark(drawn), drawn => draw?.(drawn)],
        setSelect: [({select: {left, width}}) => {
          if (width) this.zoom(chart.posToVal(left, 'x'), chart.posToVal(left + width, 'x'));
          chart.setSelect({width: 0, height: 0}, false);
        }],
        setCursor: [({cursor: {idx}}) => legend.forEach((node, i) => {
          const value = columns[i + 1][idx];
          if (node) node.textContent = lines[i].label + (value == null ? '' : ': ' + Math.round(value));
        })],
      },
    }, columns, figure);
    Object.assign(chart.root, {role: 'img', ariaLabel: title});
    chart.over.onwheel = event => {
      if (!event.ctrlKey && !event.metaKey) return;
      event.preventDefault();
      this.scale(chart.posToVal(event.offsetX, 'x'), event.deltaY > 0 ? 1.25 : 0.8);
    };
    this.charts.push(chart);
    return chart;
  }

  drawMark(chart) {
    if (!(this.mark >= this.from && this.mark <= this.to)) return;
    chart.ctx.fillStyle = cssValue('faint');
    chart.ctx.fillRect(chart.valToPos(this.mark, 'x', true), chart.bbox.top, 1, chart.bbox.height);
  }

  /** Formats an axis label: run time in seconds, and below it the UTC time used in the server logs. */
  tick(at, step) {
    const digits = [0, 1, 2, 3, 4].find(count => step % 10 ** (3 - count) === 0) ?? 4;
    const clock = this.data.started ? '\n' + new Date(this.data.started + at).toISOString().slice(11, digits ? 23 : 19) + 'Z' : '';
    return seconds(at, digits) + clock;
  }
}
