export { goFile } from "./go-file.ts";
export { keepingFolder } from "./kept-patch.ts";
export type { VirtualGoProgress } from "./proof.ts";
export { virtualGoFor, type VirtualGo, type VirtualGoOrder } from "./virtual-go.ts";
export { virtualEditionFor, type VirtualEdition } from "./virtual-edition.ts";
export { insightFor } from "./insight-patch.ts";
export { harshNetworkFor } from "./harsh-network.ts";
