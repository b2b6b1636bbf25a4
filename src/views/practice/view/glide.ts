import { isMotionReduced } from "../../panel/view/index.ts";
import type { Spot } from "../board.ts";
import { spotKey } from "../spots.ts";

const glideMillis = 260;

/** Lets a copy of a message glide to its receiver. The board itself does not wait for it. */
export function glide(message: Spot): void {
  if (isMotionReduced()) return;
  const token = [...document.querySelectorAll<SVGElement>(".token")].find(
    ({ dataset }) => dataset["spot"] === spotKey(message),
  );
  const copy = token?.cloneNode(true);
  if (token === undefined || !(copy instanceof SVGElement)) return;
  copy.removeAttribute("data-spot");
  document.querySelector(".gliding")?.append(copy);
  const frames = [
    { opacity: 1, offset: 0.8 },
    { opacity: 0, transform: token.dataset["goal"] },
  ];
  copy.animate(frames, { duration: glideMillis, easing: "ease-in" }).onfinish = () => copy.remove();
}
