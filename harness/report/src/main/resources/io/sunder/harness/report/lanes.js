
// The lanes of the timeline: findings, faults, the selected partition's leader and ISR, the nodes, the application's instances, and the other partitions.

const FAULT_CATEGORIES = {network: 'network', process: 'kill or stop', timing: 'pause or clock', disk: 'disk', admin: 'election or other'};

const describeOutage = ({key, what, length, why}) => `${key && key + ': '}${what} for ${length}; ${why}`;

class Lanes {
  constructor(timeline) {
    this.timeline = timeline;
    this.msPerPixel = (report.data.to - report.data.from) / Math.max(1, timeline.axis.clientWidth);
  }

  draw() {
    const {partitions} = report.data;
    const selected = partitions.find(({key}) => key === report.selection.partition);
    if (!report.data.onlyLogsHaveTimes) {
      this.findings('Violations', 'bad', finding => finding.grade === 'violation');
      this.findings('Anomalies', 'warn', finding => finding.grade !== 'violation');
    }
    this.faults();
    if (selected) this.partition(selected);
    this.nodes(selected);
    report.data.instances.forEach(({id, periods}, i) =>
      this.states(this.timeline.lane('instance-' + id, i ? '' : 'first'), 'instance-' + id, periods, 'admin'));
    partitions.filter(partition => partition !== selected).forEach((partition, i) => this.otherPartition(partition, i === 0));
  }

  /**
   * Distributes items over lanes, so that they do not overlap when the entire run is shown, and calls draw(lane, item). The first
   * lanes also reserve room for labels. Beyond maxLanes, items overlap.
   */
  pack(name, items, maxLanes, draw) {
    const lanes = [];
    for (const item of items.sort((a, b) => a.from - b.from)) {
      const overlapFree = lanes.find(lane => lane.end <= item.from);
      const lane = lanes.find(each => each.labelEnd <= item.from) ?? (lanes.length >= 3 ? overlapFree : undefined)
        ?? (lanes.length >= maxLanes ? lanes.reduce((a, b) => b.end < a.end ? b : a) : lanes[lanes.push({items: [], end: 0}) - 1]);
      const label = (this.timeline.text.measureText(item.short).width + 24) * this.msPerPixel;
      const end = item.to ?? item.from + 6 * this.msPerPixel;
      if (lane.items.length) Object.assign(lane.items.at(-1), {free: Math.min(lane.items.at(-1).free, item.from), covered: item.from});
      lane.items.push(Object.assign(item, {freeSince: lane.labelEnd ?? report.data.from, free: end < lane.end ? item.from : report.data.to}));
      lane.end = Math.max(lane.end, end);
      lane.labelEnd = lane.end - item.from >= label ? lane.end : lane.end + label;
    }
    lanes.forEach((lane, i) => {
      const node = this.timeline.lane(i ? '' : name, i ? '' : 'first');
      lane.items.forEach(item => draw(node, item));
    });
  }

  findings(name, colour, wanted) {
    const items = report.data.findings.filter(wanted).flatMap(finding => finding.extents.map(extent => ({
      finding, extent, short: finding.kind, from: extent.at, to: extent.to - extent.at > 8 * this.msPerPixel ? extent.to : undefined,
    })));
    this.pack(name, items, colour === 'bad' ? 4 : 3, (lane, item) => {
      const {finding, extent} = item;
      const description = `${extent.headline} (${extent.when})`;
      this.timeline.bar(lane, item, [finding.kind], description, colour, 'anomaly').onclick = () => {
        const record = report.data.anomalies.find(each => each.findings.includes(finding) && isIn(each, extent));
        if (report.data.partitions.some(({key}) => key === extent.key)) report.select({partition: extent.key});
        if (record) report.select(nameRecord(record));
        this.timeline.pick(extent.at, description, record && ['Show a record', '#record-events']);
      };
    });
  }

  faults() {
    const items = report.data.faults.map(fault => ({fault, short: fault.what, from: fault.from, to: fault.instant ? undefined : fault.to}));
    this.pack('Faults', items, Infinity, (lane, item) => {
      const {id, kind, what, span, witness, witnessed, witnessedAt, category} = item.fault;
      const effect = witnessed ? `in effect by ${seconds(witnessedAt)}: ${witness}` : witness;
      this.timeline.bar(lane, item, [what, kind], `${id}: ${what}, ${span}; ${effect}`, category, witnessed ? 'fault' : 'fault ineffective');
    });
    byId('legend').replaceChildren();
    for (const [category, label] of Object.entries(FAULT_CATEGORIES)) {
      if (items.some(({fault}) => fault.category === category)) element(byId('legend'), 'span', label, 'key').style = `--colour: var(--${category})`;
    }
  }

  /** Returns the periods in which value(state) does not change. */
  periods(states, value) {
    const changes = states.filter((state, i) => !i || String(value(state)) !== String(value(states[i - 1])));
    return changes.map((state, i) => ({state, from: state[0], to: changes[i + 1]?.[0] ?? report.data.to}));
  }

  partition({key, states, requests}) {
    const outages = report.data.outages.filter(outage => outage.key === key || !outage.key);
    if (states.length) {
      const leaders = this.timeline.lane('Leader', 'first');
      for (const period of this.periods(states, ([, leader, epoch]) => [leader, epoch])) {
        const [, leader, epoch] = period.state;
        const full = describeState([0, leader, epoch, []]);
        this.timeline.bar(leaders, period, leader < 0 ? [full, 'none'] : [full, 'leader ' + leader, String(leader)],
          `${key} from ${seconds(period.from)}: ${full}`, brokerColour(leader), leader < 0 ? 'absent' : '');
      }
    }
    const largest = states.reduce((max, state) => Math.max(max, state[3].length), 0);
    const members = state => [...state[3]].sort((a, b) => a - b);
    const lane = largest && this.timeline.lane('ISR');
    // A log may name a leader without its ISR.
    const known = ({state: [, leader, , isr]}) => leader < 0 || isr.length;
    for (const period of largest ? this.periods(states, members).filter(known) : []) {
      const isr = members(period.state).join() || 'empty';
      const shrunk = period.state[3].length < largest;
      this.timeline.bar(lane, period, ['ISR ' + isr, isr], `${key} from ${seconds(period.from)}: ISR ${isr}`, shrunk ? 'warn' : 'faint', 'tinted isr');
    }
    this.pack('ISR requests', requests.map(([from, broker, isr]) => ({from, broker, short: 'ISR ' + isr})), 2, (requestLane, item) =>
      this.timeline.bar(requestLane, item, [item.short], `broker-${item.broker} requests ${item.short} for ${key} at ${seconds(item.from)}`, brokerColour(item.broker)));
    this.pack('Outages', outages.map(outage => ({...outage, short: outage.length})), 3, (outageLane, outage) =>
      this.timeline.bar(outageLane, outage, [`${outage.what} for ${outage.length}`, outage.length], describeOutage(outage), 'faint', 'absent outage'));
  }

  /** Draws the state of each node, when it considered itself the leader of the partition, and its truncations. */
  nodes({key, leaders = [], cuts = []} = {}) {
    const nodes = new Map(report.data.nodes.map(node => [node.id, node]));
    const brokers = [...leaders.map(([broker]) => broker), ...cuts.map(cut => cut[4])];
    brokers.forEach(id => nodes.has(id) || nodes.set(id, {id, role: 'broker', periods: []}));
    const causes = new Set(report.data.findings.filter(finding => finding.grade === 'violation')
      .flatMap(finding => finding.extents).flatMap(extent => extent.causes).map(cause => cause.text));
    [...nodes.values()].sort((a, b) => a.id - b.id).forEach(({id, role, periods}, i) => {
      const name = `${role}-${id}`;
      const colour = role === 'controller' ? 'faint' : brokerColour(id);
      const lane = this.timeline.lane(name, i ? '' : 'first', role === 'controller' ? 'ctrl-' + id : name);
      const own = cuts.filter(cut => cut[4] === id);
      const leading = this.leading(leaders.filter(([broker]) => broker === id), periods);
      const marks = [...own.map(([at]) => [at, at + 12 * this.msPerPixel]), ...leading.map(({from, to}) => [from, to])];
      this.states(lane, name, periods, colour, marks);
      leading.forEach(part => this.timeline.bar(lane, part, [`acts as leader in epoch ${part.epoch}`, 'epoch ' + part.epoch],
        `${name} considers itself the leader of ${key} in epoch ${part.epoch} from ${seconds(part.from)} to ${seconds(part.to)}`, colour, 'leading'));
      own.forEach(([from, before, after, description], j) => {
        const offsets = before < 0 ? 'to ' + after : `${before} \u2192 ${after}`;
        const next = Math.min(own[j + 1]?.[0] ?? report.data.to, ...periods.map(period => period.to).filter(at => at > from),
          ...leading.filter(part => part.to > from).map(part => part.from));
        this.timeline.bar(lane, {from, free: next}, ['truncates ' + offsets, offsets], description, causes.has(description) ? 'bad' : 'ink', 'cut');
      });
    });
  }

  /** Draws the states of a node or an instance. "marks" are the periods in which something is drawn on top of them. */
  states(lane, name, periods, colour, marks = []) {
    for (const period of periods) {
      const covered = Math.min(...marks.filter(([, to]) => to > period.from).map(([from]) => from));
      this.timeline.bar(lane, {...period, covered}, [period.state],
        `${name} is ${period.state} from ${seconds(period.from)} to ${seconds(period.to)}`,
        {down: 'process', paused: 'timing'}[period.state] ?? colour, period.state);
    }
  }

  /** Returns the parts of a broker's leaderships in which it ran. A leader forgets its role when it exits. */
  leading(leaders, periods) {
    return leaders.flatMap(([, epoch, from, to]) => {
      const exit = periods.find(period => period.state === 'down' && period.from > from)?.from ?? to;
      return (periods.length ? periods.filter(({state}) => state === 'up') : [{from, to}])
        .map(period => ({epoch, from: Math.max(from, period.from), to: Math.min(to, exit, period.to)}));
    }).filter(part => part.from < part.to);
  }

  otherPartition({key, states}, first) {
    const outages = report.data.outages.filter(outage => outage.key === key);
    if (!states.length && !outages.length) return;
    const lane = this.timeline.lane(key, first ? 'other first' : 'other');
    lane.previousSibling.onclick = () => report.select({partition: key});
    for (const period of this.periods(states, state => state.slice(1))) {
      const leader = period.state[1];
      this.timeline.bar(lane, period, [describeState(period.state), describeState([0, leader, -1, []])],
        `${key} from ${seconds(period.from)}: ${describeState(period.state)}`, brokerColour(leader), leader < 0 ? 'absent' : 'tinted');
    }
    outages.forEach(outage => this.timeline.bar(lane, outage, [], describeOutage(outage), 'faint', 'underline'));
  }
}
