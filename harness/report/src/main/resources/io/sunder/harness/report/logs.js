
// The Logs tab: the server log lines of all nodes around the selected time.

report.tab('logs', () => {
  report.bind('filter', 'filter');
  return changed => (changed.has('time') || changed.has('filter')) && showLines();
});

function showLines() {
  const moment = report.selection.time;
  const wanted = report.selection.filter.toLowerCase();
  const lines = report.data.lines.filter(line => (line.node + ' ' + line.text).toLowerCase().includes(wanted));
  const before = lines.filter(line => line.ms < moment - 20).length;
  const first = Math.max(0, before - 100);
  const body = byId('lines');
  body.replaceChildren();
  for (const line of lines.slice(first, before + 200)) {
    const row = element(body, 'tr', '', Math.abs(line.ms - moment) <= 20 ? 'hit' : '');
    element(row, 'td', seconds(line.ms), 'n');
    element(row, 'td', line.node, 'short');
    element(row, 'td', line.text);
  }
  body.closest('.scroll').scrollTop = body.rows[Math.max(0, before - first - 3)]?.offsetTop ?? 0;
  byId('around').value = report.data.lines.length ? `${body.rows.length} of ${lines.length} lines of all nodes, around ${seconds(moment)}`
    : 'No server logs were saved with this history.';
}
