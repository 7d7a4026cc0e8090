
// The Charts tab: offsets, latency, lag and throughput, on the time axis of the timeline.

report.tab('charts', () => {
  const charts = new Charts(byId('plots'));
  report.bind('near', 'near');
  return changed => ['partition', 'near', 'layout'].some(name => changed.has(name)) ? charts.build() : charts.zoom();
});

function describeLoss({first, last, count}) {
  if (count <= last - first) return `${count} records lost in offsets ${first}-${last}`;
  return first === last ? `offset ${first} lost` : `offsets ${first}-${last} lost`;
}

/**
 * Returns the paths of a line on which each value lasts until the next time, or to the end. Unlike uPlot's own steps, these also
 * draw the value before a gap. "shift" is in pixels.
 */
const steps = (shift = 0) => (chart, series, first, last) => {
  const [times, values, {left, width}] = [chart.data[0], chart.data[series], chart.bbox];
  const x = i => Math.max(left, Math.min(left + width, chart.valToPos(times[i] ?? report.data.to, 'x', true) + shift * devicePixelRatio));
  const stroke = new Path2D();
  for (let i = first; i <= last; i++) {
    if (values[i] == null) continue;
    const y = chart.valToPos(values[i], 'y', true) + shift * devicePixelRatio;
    stroke[values[i - 1] == null ? 'moveTo' : 'lineTo'](x(i), y);
    stroke.lineTo(x(i + 1), y);
  }
  return {stroke, flags: 1};
};

/** Returns the options of a logarithmic axis for latencies in milliseconds. */
function latencyAxis(values) {
  const highest = 10 ** Math.ceil(Math.log10(Math.max(10, ...values)));
  return {
    scale: {distr: 3, range: () => [0.1, highest]},
    axis: {splits: () => [1, 10, 100, 1e3, 1e4, 1e5, 1e6].filter(ms => ms <= highest), filter: (_, splits) => splits},
  };
}

class Charts {
  constructor(root) {
    Object.assign(this, {root, charts: []});
    this.dots = report.data.records.filter(record => record.sent && record.completed).sort((a, b) => a.rank - b.rank);
  }

  build() {
    this.charts.splice(0).forEach(chart => chart.destroy());
    this.root.replaceChildren();
    const {from, step, counts, slowest, partitions} = report.data;
    const times = slowest.map((_, bucket) => from + bucket * step);
    const partition = partitions.find(each => each.key === report.selection.partition);
    byId('near').parentNode.hidden = true;
    if (partition?.offsets.length) this.offsets(partition);
    else this.note(`There is no chart of offsets: no broker's log end offset was recorded${partition ? ' for ' + partition.key : ''}.`);
    if (report.data.onlyLogsHaveTimes) return this.zoom();
    this.quantiles(times);
    this.latencies(times);
    const rates = [['ok', report.data.sendSuccess, 'good'], ['read', 'read', 'b1'], ['info', 'outcome unknown', 'warn'], ['fail', 'failed', 'faint']];
    this.chart('Records per second', 110, [times, ...rates.map(([name]) => counts[name].map(count => count * 1000 / step))],
      rates.map(([, label, colour]) => ({label, colour})));
    if (partition && counts.read.some(Boolean)) {
      this.chart('Lag of the slowest consumer of ' + partition.key, 80, [times, partition.lag], [{label: 'offsets', colour: 'b0'}]);
    } else {
      this.note('There is no chart of consumer lag: no record was read before the final read.');
    }
    this.zoom();
  }

  note(text) {
    element(this.root, 'p', text, 'faint');
  }

  zoom() {
    this.charts.forEach(chart => chart.setScale('x', {min: report.selection.from, max: report.selection.to}));
    this.charts.forEach(chart => chart.redraw(false));
  }

  quantiles(times) {
    const {p50, p99} = report.data.quantiles;
    const chart = this.chart('Quantiles of send latency in ms, by due time; faults are shaded', 150,
      [times, ...[p50, p99].map(series => series.map(ms => ms < 0 ? null : Math.max(0.1, ms)))],
      [{label: 'median', colour: 'b0', width: 2}, {label: '99th percentile', colour: 'b1'}],
      {...latencyAxis(p99), draw: drawn => this.shadeFaults(drawn)});
    chart.root.id = 'quantiles';
  }

  shadeFaults(chart) {
    const {ctx, bbox} = chart;
    const x = time => Math.max(bbox.left, Math.min(bbox.left + bbox.width, chart.valToPos(time, 'x', true)));
    ctx.save();
    ctx.globalAlpha = 0.15;
    for (const {from, to, category} of report.data.faults.filter(fault => fault.to >= report.selection.from && fault.from <= report.selection.to)) {
      ctx.fillStyle = cssValue(category);
      ctx.fillRect(x(from), bbox.top, Math.max(2 * devicePixelRatio, x(to) - x(from)), bbox.height);
    }
    ctx.restore();
  }

  latencies(times) {
    const chart = this.chart('Send latency in ms, by completion time', 150, [times, report.data.slowest.map(ms => ms || null)],
      [{label: 'slowest', colour: 'rule'}], {
        ...latencyAxis(report.data.slowest),
        keys: [[report.data.sendSuccess, 'dot'], ['failed or unknown', 'faint'], ['allowed anomaly', 'warn'], ['violation', 'bad']],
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
      best.record ? report.go('record-events', atRecord(best.record)) : report.select({time: chart.posToVal(event.offsetX, 'x')});
    };
  }

  place(chart, {sent, completed}, onCanvas) {
    return [chart.valToPos(completed.at, 'x', onCanvas), chart.valToPos(Math.max(0.1, completed.at - sent.at), 'y', onCanvas)];
  }

  drawDots(chart) {
    const colours = ['dot', 'faint', 'warn', 'bad'].map(cssValue);
    const visible = this.dots.filter(({completed}) => completed.at >= report.selection.from && completed.at <= report.selection.to);
    let rank = -1;
    for (const record of visible) {
      if (record.rank !== rank) chart.ctx.fillStyle = colours[rank = record.rank];
      const size = (rank === 3 ? 7 : rank || visible.length < 2000 ? 3 : 1.5) * devicePixelRatio;
      const [x, y] = this.place(chart, record, true);
      chart.ctx.fillRect(x - size / 2, y - size / 2, size, size);
    }
  }

  /** Returns the losses of a partition. The findings that one election or truncation caused are one loss, whoever noticed them. */
  losses(key) {
    const losses = new Map();
    for (const {grade, extents} of report.data.findings.filter(finding => finding.loss)) {
      for (const extent of extents.filter(each => each.key === key && each.first >= 0)) {
        const loss = losses.get(extent.at) ?? {...extent, count: 0, colour: grade === 'violation' ? 'bad' : 'warn'};
        losses.set(extent.at, {
          ...loss, count: loss.count + extent.count, first: Math.min(loss.first, extent.first), last: Math.max(loss.last, extent.last),
          // A leader that does not know of its successor acknowledges records after the election that dooms them.
          from: Math.min(loss.from, extent.from), to: Math.max(loss.to, extent.to, extent.at),
        });
      }
    }
    return [...losses.values()];
  }

  offsets({key, offsets}) {
    const losses = this.losses(key);
    byId('near').parentNode.hidden = !losses.length;
    const [low, high] = [Math.min(...losses.map(loss => loss.first)), Math.max(...losses.map(loss => loss.last + 1))];
    const margin = Math.max(2, (high - low) / 3);
    const scale = losses.length && report.selection.near ? {range: () => [Math.max(0, low - margin), high + margin]} : undefined;
    const brokers = [...new Set(offsets.map(row => row[1]))].sort((a, b) => a - b);
    const now = brokers.flatMap(() => [null, null]);
    const columns = [[], ...now.map(() => [])];
    for (const [at, broker, end, mark] of offsets) {
      const i = 2 * brokers.indexOf(broker);
      now[i] = end < 0 ? null : end;
      now[i + 1] = end < 0 ? null : mark >= 0 ? mark : now[i + 1] && Math.min(now[i + 1], end);
      [at, ...now].forEach((value, column) => columns[column].push(value));
    }
    // Each broker's lines are shifted by their width, so that replicas with the same offset remain visible.
    const shifted = i => steps(2 * i - brokers.length + 1);
    const drawn = this.chart(`Log end offset of ${key} (dashed: high watermark; gap: no response)`, 220, columns, brokers.flatMap((broker, i) =>
      [{label: 'broker ' + broker, colour: brokerColour(broker), width: 2, paths: shifted(i)}, {colour: brokerColour(broker), dash: [4, 4], paths: shifted(i)}]), {
      axis: {incrs: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9].flatMap(power => [1, 2, 5].map(factor => factor * 10 ** power))},
      scale, draw: chart => this.drawLosses(chart, losses),
    });
    drawn.root.ariaLabel = [drawn.root.ariaLabel, ...losses.map(describeLoss)].join('; ');
  }

  /** Draws a box around the offsets of each loss, from the first write until the loss or the last write, and labels those that have room. */
  drawLosses(chart, losses) {
    const {ctx, bbox} = chart;
    const pixel = devicePixelRatio;
    ctx.save();
    ctx.beginPath();
    ctx.rect(bbox.left, bbox.top, bbox.width, bbox.height);
    ctx.clip();
    Object.assign(ctx, {font: `600 ${12 * pixel}px system-ui, sans-serif`, textAlign: 'left', textBaseline: 'bottom', lineWidth: pixel});
    ctx.setLineDash([]);
    let labelEnd = 0;
    for (const loss of losses.sort((a, b) => a.from - b.from).filter(({from, to}) => to >= report.selection.from && from <= report.selection.to)) {
      const [left, right] = [loss.from, loss.to].map(time => chart.valToPos(time, 'x', true));
      const [top, bottom] = [loss.last + 1, loss.first].map(offset => chart.valToPos(offset, 'y', true));
      const box = [left - 2 * pixel, top - pixel, right - left + 4 * pixel, bottom - top + 2 * pixel];
      Object.assign(ctx, {fillStyle: cssValue(loss.colour) + '30', strokeStyle: cssValue(loss.colour)});
      ctx.fillRect(...box);
      ctx.strokeRect(...box);
      const label = describeLoss(loss);
      const {width} = ctx.measureText(label);
      const x = Math.max(bbox.left, Math.min(left + 4 * pixel, bbox.left + bbox.width - width));
      if (x < labelEnd) continue;
      ctx.fillStyle = cssValue(loss.colour);
      ctx.fillText(label, x, Math.max(top - 5 * pixel, bbox.top + 16 * pixel));
      labelEnd = x + width + 8 * pixel;
    }
    ctx.restore();
  }

  chart(title, height, columns, lines, {scale, axis, keys = [], draw} = {}) {
    const figure = element(this.root, 'figure');
    const caption = element(figure, 'figcaption', title);
    const key = (label, colour) => Object.assign(element(caption, 'span', label, 'key'), {style: `--colour: var(--${colour})`});
    keys.forEach(each => key(...each));
    const legend = lines.map(line => line.label && key(line.label, line.colour));
    if (columns.slice(1).every(values => values.every(value => value == null))) element(caption, 'span', 'Nothing was recorded.');
    const axisStyle = {font: cssValue('bar-font'), stroke: cssValue('faint'), grid: {stroke: cssValue('rule'), width: 1}, ticks: {show: false}};
    const chart = new uPlot({
      width: this.root.clientWidth, height, padding: [6, 12, 6, 0], legend: {show: false},
      cursor: {y: false, points: {show: false}, drag: {setScale: false, dist: 4}, bind: {dblclick: () => () => report.select({from: report.data.from, to: report.data.to})}},
      scales: {x: {time: false}, y: scale ?? {range: (_, min, max) => [0, Math.max(1, max * 1.05)]}},
      axes: [
        {...axisStyle, size: 0, splits: () => timeTicks(this.root.clientWidth).times, values: (_, ticks) => ticks.map(() => '')},
        {...axisStyle, size: parseInt(cssValue('left')), space: 20, ...axis}],
      series: [{}, ...lines.map(line => ({stroke: cssValue(line.colour), points: {show: false}, paths: steps(), ...line}))],
      hooks: {
        draw: [drawn => this.drawMark(drawn), drawn => draw?.(drawn)],
        setSelect: [({select: {left, width}}) => {
          if (width) report.select({from: chart.posToVal(left, 'x'), to: chart.posToVal(left + width, 'x')});
          chart.setSelect({width: 0, height: 0}, false);
        }],
        setCursor: [({cursor: {left}, posToVal}) => {
          // The value under the pointer is the last one before it, which need not be the nearest.
          const index = left < 0 ? -1 : columns[0].findLastIndex(time => time <= posToVal(left, 'x'));
          legend.forEach((node, i) => {
            const value = columns[i + 1][index];
            if (node) node.textContent = lines[i].label + (value == null ? '' : ': ' + Math.round(value));
          });
        }],
      },
    }, columns, figure);
    Object.assign(chart.root, {role: 'img', ariaLabel: title});
    chart.over.onclick = event => report.select({time: chart.posToVal(event.offsetX, 'x')});
    chart.over.onwheel = event => {
      if (!event.ctrlKey && !event.metaKey) return;
      event.preventDefault();
      report.scale(chart.posToVal(event.offsetX, 'x'), event.deltaY > 0 ? 1.25 : 0.8);
    };
    this.charts.push(chart);
    return chart;
  }

  drawMark(chart) {
    const {time, from, to} = report.selection;
    if (time < from || time > to) return;
    chart.ctx.fillStyle = cssValue('link');
    chart.ctx.fillRect(chart.valToPos(time, 'x', true), chart.bbox.top, 1, chart.bbox.height);
  }
}
