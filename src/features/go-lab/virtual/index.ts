export { readBundledGoFile } from "../lab/go-file.ts";
export { userCacheFolder } from "./patch-cache.ts";
export { virtualGoFor } from "./virtual-go.ts";
export { realTimeFallbackText, virtualEditionFor } from "./virtual-edition.ts";
export { memoryTestsAmong } from "./memory-tests.ts";
export { insightOverlayFor } from "./insight-patch.ts";
export { harshNetworkFor } from "./harsh-network.ts";
export { clientPaceOverlayFor } from "./client-pace.ts";
