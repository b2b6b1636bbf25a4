/** The parts of a picture, as they were last sent to the panel. */
export class ChangeTracker<Parts extends object> {
  readonly #sent = new Map<string, string>();

  /** Returns all parts, and records them as sent. */
  record(parts: Parts): Parts {
    this.changes(parts);
    return parts;
  }

  /**
   * Returns the parts that changed since they were last sent, and records
   * them as sent.
   */
  changes(parts: Parts): Partial<Parts> {
    const changes: Partial<Parts> = { ...parts };
    for (const name in parts) {
      const text = JSON.stringify(parts[name]);
      if (text === this.#sent.get(name)) delete changes[name];
      this.#sent.set(name, text);
    }
    return changes;
  }
}
