
// The Followers tab: the lag, fetch sizes, waits and throttling of the selected partition's followers. FollowerFetching computes them.

function byteSize(bytes) {
  const power = Math.min(3, Math.floor((String(bytes).length - 1) / 3));
  return Number((bytes / 1000 ** power).toPrecision(3)) + ' ' + ['B', 'kB', 'MB', 'GB'][power];
}

report.tab('followers', () => {
  const charts = byId('follower-plots') && new FollowerCharts(byId('follower-plots'));
  return changed => changed.has('partition') || changed.has('layout') ? charts?.build() : charts?.zoom();
});

class FollowerCharts extends Charts {
  build() {
    const {partition} = report.selection;
    const {step, followers: all} = report.data.fetching;
    const followers = all.filter(follower => follower.partition === partition);
    this.charts.splice(0).forEach(chart => chart.destroy());
    this.root.replaceChildren();
    Object.assign(byId('no-followers'), {hidden: followers.length > 0, textContent: `The run shows neither a fetch nor the log of a follower of ${partition}.`});
    byId('follower-totals').hidden = !followers.length;
    if (!followers.length) return;
    this.table(partition, followers);
    const times = followers[0].series.lag.map((_, bucket) => bucket * step);
    const plot = (title, name, {dots, ...axes} = {}) => this.chart(title, 90,
      [times, ...followers.map(({series}) => series[name].map(value => value < 0 ? null : value))],
      followers.map(({broker}, i) => this.line(broker, 1 + 2.5 * (followers.length - 1 - i) / Math.max(2, followers.length - 1), dots)), axes);
    const powers = [10, 1e3, 1e5, 1e7, 1e9].filter(power => power <= 1e3 || followers.some(({totals}) => totals.maxBytes > power / 100));
    const logarithmic = {scale: {distr: 3, range: () => [powers[0], powers.at(-1)]}, axis: {splits: () => powers, filter: () => powers, values: () => powers.map(byteSize)}};
    const onlyPolled = followers.every(({totals}) => !totals.fetches);
    plot('Lag in records, at least', 'lag', {dots: onlyPolled});
    plot('Lag in ms, at least', 'lagMs', {dots: onlyPolled});
    if (onlyPolled) return this.zoom();
    plot(`Largest fetch in each ${duration(step)}`, 'bytes', {dots: true, ...logarithmic});
    plot(`Longest wait at the leader in each ${duration(step)}, in ms`, 'waitMs', {dots: true});
    if (followers.some(({series}) => series.throttled.some(Boolean))) plot('Throttled, in percent of the time', 'throttled');
    this.zoom();
  }

  /** Followers often have the same values. Each line is thinner than those below it, so that all stay visible. */
  line(broker, width, dots) {
    const colour = brokerColour(broker);
    const dotted = {paths: () => null, points: {show: true, size: 1 + 2 * width, width: 0, fill: cssValue(colour)}};
    return {label: 'broker ' + broker, colour, width: width + 0.5, ...dots && dotted};
  }

  table(partition, followers) {
    const number = count => count.toLocaleString('en');
    const body = byId('follower-totals').tBodies[0];
    byId('follower-partition').textContent = partition;
    body.replaceChildren();
    for (const {broker, totals} of followers) {
      const row = element(body, 'tr');
      Object.assign(element(row, 'th', 'broker ' + broker), {scope: 'row', style: `color: var(--${brokerColour(broker)})`});
      const cells = [
        [number, 'maxLag'], [duration, 'maxLagMs'], [number, 'fetches'], [number, 'empty'], [number, 'errors'], [number, 'truncations'],
        [byteSize, 'meanBytes'], [byteSize, 'maxBytes'], [duration, 'meanWaitMs'], [duration, 'maxWaitMs'],
        [duration, 'throttledMs'], [duration, 'reportedMs']];
      cells.forEach(([format, name]) => element(row, 'td', format(totals[name]), totals[name] ? '' : 'faint'));
    }
  }
}
