/** The parts of a picture, as the panel was last told them. */
export class Remembered<Parts extends object> {
  readonly #told = new Map<string, string>();

  /** Returns all parts, and records them as sent. */
  record(parts: Parts): Parts {
    this.changes(parts);
    return parts;
  }

  /**
   * Returns the parts that changed since they were last sent, and records
   * them now.
   */
  changes(parts: Parts): Partial<Parts> {
    const changes: Partial<Parts> = { ...parts };
    for (const name in parts) {
      const text = JSON.stringify(parts[name]);
      if (text === this.#told.get(name)) delete changes[name];
      this.#told.set(name, text);
    }
    return changes;
  }
}
