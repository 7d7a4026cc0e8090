
// The lanes of the timeline: findings, faults, and the leaders of partitions.

class Lanes {
  constructor(timeline) {
    this.timeline = timeline;
  }

  draw() {
    this.findings();
    this.faults();
    report.data.partitions.forEach(partition => this.partition(partition));
  }

  findings() {
    for (const finding of report.data.findings.filter(each => each.extents.length)) {
      const lane = this.timeline.lane(finding.kind);
      for (const extent of finding.extents) {
        const bar = this.timeline.bar(lane, extent, [extent.headline], extent.headline, finding.grade === 'violation' ? 'bad' : 'warn', 'anomaly');
        const record = report.data.anomalies.find(each => each.findings.includes(finding) && isIn(each, extent));
        if (record) bar.onclick = () => showRecord(record);
      }
    }
  }

  /** Faults that do not overlap share a lane. */
  faults() {
    const lanes = [];
    for (const fault of report.data.faults) {
      const lane = lanes.find(free => free.until <= fault.from) ?? lanes[lanes.push({node: this.timeline.lane(lanes.length ? '' : 'Faults')}) - 1];
      lane.until = fault.to;
      this.timeline.bar(lane.node, fault, [fault.what], `${fault.id}: ${fault.what}, ${fault.span}; ${fault.witness}`, 'warn', 'fault');
    }
  }

  partition({key, states, cuts}) {
    const outages = report.data.outages.filter(outage => outage.key === key);
    if (!states.length && !outages.length && !cuts.length) return;
    const lane = this.timeline.lane(key);
    const full = states.reduce((max, state) => Math.max(max, state[3].length), 0);
    states.forEach((state, i) => this.timeline.bar(lane, {from: state[0], to: states[i + 1]?.[0] ?? report.data.to}, [describeState(state)],
      `${key} from ${seconds(state[0])}: ${describeState(state)}`, brokerColour(state[1]), state[3].length < full ? 'degraded' : ''));
    outages.forEach(outage => this.timeline.bar(lane, outage, [], `${key}: outage of ${outage.length}; ${outage.why}`, 'ink', 'outage'));
    const causes = new Set(report.data.findings.flatMap(finding => finding.extents).flatMap(extent => extent.causes).map(cause => cause.text));
    cuts.forEach(([from, , , description]) => this.timeline.bar(lane, {from}, [], description, causes.has(description) ? 'bad' : 'faint', 'cut'));
  }
}
