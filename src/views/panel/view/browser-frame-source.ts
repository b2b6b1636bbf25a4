import type { FrameSource } from "../frame-scheduler.ts";

/** The frames of this browser. */
export function browserFrameSource(): FrameSource {
  // A message that is posted during a frame arrives after the browser has painted that frame.
  const { port1, port2 } = new MessageChannel();
  const waiting: (() => void)[] = [];
  port1.addEventListener("message", () => waiting.shift()?.());
  port1.start();
  return {
    now: () => performance.now(),
    isHidden: () => document.hidden,
    nextFrame(draw, painted) {
      requestAnimationFrame(() => {
        waiting.push(painted);
        port2.postMessage(null);
        draw();
      });
    },
  };
}
