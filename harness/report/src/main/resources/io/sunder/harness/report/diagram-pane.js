
// The pane beside the sequence diagram: describes the selected row, and lists its decoded fields, which MessageFields provides.

class DiagramPane {
  constructor(root) {
    this.root = root;
  }

  show(row, drawing) {
    this.root.replaceChildren();
    if (!row) return;
    const title = {arrow: `${row.api} ${row.response ? 'response' : 'request'}`, change: 'Metadata change', fault: 'Fault', repeat: 'Repetitions'};
    element(this.root, 'h2', title[row.type] ?? 'Messages that are not drawn');
    element(this.root, 'p', this.describe(row, drawing));
    const links = element(this.root, 'p', '', 'tools');
    for (const [name, other] of [['Request', row.asked], ['Response', row.answer]].filter(([, other]) => other && row.type === 'arrow')) {
      element(links, 'button', name).onclick = () => report.select({time: other.at, message: other.sequence});
    }
    if (report.data.lines.length) Object.assign(element(links, 'a', 'Server logs'), {href: '#logs'}).dataset.at = row.at;
    if (row.fields && row.type !== 'repeat') this.list(this.root, JSON.parse(row.fields));
  }

  describe(row, drawing) {
    if (row.type === 'change') return `Entry ${row.sequence} of the trace: a committed record of the metadata log.`;
    if (row.type === 'fault') return `${row.fault.id}: ${row.fault.what}, ${row.fault.span}; ${row.fault.witnessed ? `in effect by ${seconds(row.fault.witnessedAt)}: ` : ''}${row.fault.witness}.`;
    if (row.type === 'repeat') return `Requests of ${drawing.name(row.from)} that repeated the previous one and returned nothing new.`;
    if (row.type !== 'arrow') return row.text ?? '';
    const pair = row.asked ? `, ${duration(Math.round((row.at - row.asked.at) * 10) / 10)} after its request` : '';
    const {offset = -1, messages, text} = drawing.finding ?? {};
    const reason = offset >= 0 && messages.includes(row.sequence) ? ` It is numbered because it concerns offset ${offset} (${text}).` : '';
    return `Message ${row.releases < 0 ? row.sequence : row.releases} from ${drawing.name(row.from)} to ${drawing.name(row.to)}`
      + ` at ${seconds(row.at)}${pair}. Version ${row.version}, ${counted(row.bytes, 'byte')}.${reason}`;
  }

  /** Lists the fields of an object. Each item of a list of objects, such as a partition or a batch, gets a list of its own. */
  list(parent, fields) {
    const list = element(parent, 'dl');
    for (const [name, value] of Object.entries(fields)) {
      const nested = typeof value === 'object' && [value].flat().some(item => typeof item === 'object');
      const field = element(list, 'div', '', nested ? 'nested' : '');
      element(field, 'dt', name);
      const text = nested ? '' : [value].flat().join(', ') || 'none';
      // Kafka's protocol uses -1 for a field that has no value.
      const node = element(field, 'dd', text, ['none', '-1'].includes(text) ? 'faint' : name === 'error' && text !== 'NONE' ? 'bad' : '');
      if (nested) [value].flat().forEach(item => typeof item === 'object' ? this.list(node, item) : element(node, 'p', item, 'faint'));
    }
  }
}
