
// Starts the run report: loads the data that RunReport provides, and selects the first violation. Also has the smallest tabs.

/** The data that a report of server logs alone does not have. */
const WITHOUT_HISTORY = {records: [], findings: [], faults: [], outages: [], nodes: [], instances: [], slowest: [], diagram: {findings: []}};

async function load() {
  const text = atob(byId('data').textContent);
  const bytes = new Uint8Array(text.length).map((_, i) => text.charCodeAt(i));
  const data = {...WITHOUT_HISTORY, ...await new Response(new Response(bytes).body.pipeThrough(new DecompressionStream('gzip'))).json()};
  const step = ([client, at, offset]) => at === undefined ? null : {client, at, offset};
  data.records = data.records.map(([key, value, numbers, outcome, error, reads, ...steps]) => {
    const [sent, completed, firstRead, lastRead] = steps.map(step);
    const findings = numbers.map(number => data.findings[number]);
    const rank = findings.length ? (findings[0].grade === 'violation' ? 3 : 2) : outcome.startsWith('ok') ? 0 : 1;
    const offset = completed?.offset >= 0 ? completed.offset : firstRead?.offset ?? -1;
    return {key, value, findings, outcome, error, reads, sent, completed, firstRead, lastRead, rank, offset};
  });
  const order = record => data.findings.indexOf(record.findings[0]);
  data.anomalies = data.records.filter(record => record.findings.length)
    .sort((a, b) => order(a) - order(b) || (a.key > b.key) - (a.key < b.key) || a.offset - b.offset);
  return data;
}

/** Selects the broken invariant, or else the first finding, or else the slowest send. */
function firstSelection({records, anomalies, findings, partitions, diagram, from, cause}) {
  const latency = record => record?.sent && record.completed ? record.completed.at - record.sent.at : -1;
  const record = anomalies[0] ?? records.reduce((slowest, each) => latency(each) > latency(slowest) ? each : slowest, undefined);
  const extent = findings[0]?.extents[0];
  const partition = partitions.find(({key}) => key === diagram.findings[0]?.partition) ?? partitions[0];
  const detail = diagram.findings.length ? (diagram.findings[0].step >= 0 ? 'proof' : 'key') : 'all';
  const time = cause ?? extent?.at ?? record?.completed?.at ?? from;
  return {...record && nameRecord(record, 'offset', records), partition: partition?.key ?? '', time, detail};
}

/** Points the commands at the report's current directory, which differs from the original after a download. */
function offerCommands() {
  if (document.body.dataset.inRun === 'true' && location.protocol === 'file:' && !location.pathname.includes('/latest/')) {
    const directory = decodeURIComponent(location.pathname).replace(/\/[^/]*$/, '');
    const quoted = /^[\w./-]+$/.test(directory) ? directory : `'${directory.replaceAll("'", "'\\''")}'`;
    document.querySelectorAll('.subject').forEach(subject => subject.textContent = quoted);
  }
  document.querySelectorAll('.copy').forEach(button => button.onclick = () => {
    getSelection().selectAllChildren(button.nextElementSibling);
    navigator.clipboard?.writeText(button.nextElementSibling.textContent)
      .then(() => button.textContent = 'Copied', () => button.textContent = 'Press Ctrl+C');
  });
}

report.tab('replicas', panel => changed => changed.has('partition')
  && panel.querySelectorAll('details').forEach(table => table.open = table.dataset.partition === report.selection.partition));

offerCommands();
load().then(data => {
  report.start(data, firstSelection(data));
  document.body.dataset.ready = Math.round(performance.now());
});
