/** The translations of a page's texts. The key is the English text. In English, there are none. */
export type Translations = Readonly<Record<string, string>>;

/** Translates a text into the user's language, and fills in `{0}`, `{1}` … */
export type Translate = (text: string, ...values: readonly (string | number)[]) => string;

export function createTranslator(strings: Translations): Translate {
  const known = translators.get(strings);
  if (known !== undefined) return known;
  const t: Translate = (text, ...values) => {
    const found = Object.hasOwn(strings, text) ? strings[text] : undefined;
    return (found ?? text).replace(/\{(\d)\}/g, (placeholder, index: string) => {
      const value = values[Number(index)];
      return value === undefined ? placeholder : String(value);
    });
  };
  translators.set(strings, t);
  return t;
}

/**
 * The function for each set of translations. It must stay the same one, so that a view can see that
 * nothing has changed.
 */
const translators = new WeakMap<Translations, Translate>();
