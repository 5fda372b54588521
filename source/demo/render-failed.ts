/** A damaged cast, or a demo that exceeds a limit. It ends a stream of events or bytes. `message`: a sentence for the user. */
export class RenderFailed extends Error {}
