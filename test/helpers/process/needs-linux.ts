/** The options of a test that is skipped on other systems, because they lack this. */
export const needsLinux = (what: string) => ({ skip: process.platform !== 'linux' && `only Linux has ${what}` })
