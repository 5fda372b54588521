/** A size in cells. */
export type Area = { readonly width: number; readonly height: number }
