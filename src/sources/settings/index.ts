export { parseSettings } from "./parse-settings.ts";
export { wholeNumber, type Setting, type SettingMistake } from "./setting.ts";
export { withValuesChanged } from "./with-values-changed.ts";
