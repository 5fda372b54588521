/** `/v1.50/nodes/abc` → `/nodes/abc`. */
export const withoutVersion = (url: string): string => url.replace(/^\/v\d+\.\d+(?=\/)/, '')
