export { parseSettings } from "./parse-settings.ts";
export { wholeNumberSchema, type Setting, type SettingMistake } from "./setting.ts";
export { withValuesChanged } from "./with-values-changed.ts";
