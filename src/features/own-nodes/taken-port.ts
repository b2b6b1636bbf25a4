import { connect } from "node:net";

/**
 * Whether a program accepts connections at this address of loopback. A try to listen there does not show
 * it: macOS lets us listen on 127.0.0.1 while another program has the port on all addresses.
 */
export function isListening(loopback: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(port, loopback);
    socket.on("error", () => resolve(false));
    socket.on("connect", () => {
      // The system may connect a socket to itself if nobody listens on the port.
      resolve(socket.localPort !== port);
      socket.destroy();
    });
  });
}

/** Says that another program has the port of the node `id`, and what to do. */
export function takenPortText(port: number, id: string, platform = process.platform): string {
  const advice =
    platform === "darwin" && airPlayPorts.includes(port)
      ? "On a Mac, AirPlay Receiver uses this port. Turn it off in System Settings"
      : "Perhaps a node still runs in a terminal, or two nodes have the same address. End that program";
  return `Port ${port} of ${id} is taken. ${advice}, or give ${id} another address.`;
}

/** Says what to do if a node could not listen. Few programs print the number of the port. */
export function unknownTakenPortText(platform = process.platform): string {
  const text =
    "Its port seems to be taken. Stop the nodes that still run in a terminal, and check that each node has a port of its own.";
  return platform === "darwin"
    ? `${text} On a Mac, AirPlay Receiver uses the ports ${airPlayPorts.join(" and ")}: turn it off in System Settings, or use other ports.`
    : text;
}

const airPlayPorts = [5000, 7000];
