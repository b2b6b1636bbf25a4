/** The parts of a picture, as the panel was last told them. */
export class Remembered<Parts extends object> {
  readonly #told = new Map<string, string>();

  /** Answers all parts, and remembers that the panel is told them now. */
  tell(parts: Parts): Parts {
    this.changes(parts);
    return parts;
  }

  /**
   * Answers the parts that changed since the panel was last told, and remembers that it is told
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
