export { goFile } from "./go-file.ts";
export { keepingFolder } from "./patch-cache.ts";
export { virtualGoFor } from "./virtual-go.ts";
export { stillWorking, virtualEditionFor } from "./virtual-edition.ts";
export { memoryTestsAmong } from "./memory-tests.ts";
export { insightFor } from "./insight-patch.ts";
export { harshNetworkFor } from "./harsh-network.ts";
export { clientPaceFor } from "./client-pace.ts";
