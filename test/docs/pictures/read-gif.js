/* In the page of gif.test.ts. `given`: {type, base64} of each picture. Tells the duration and a checksum of each frame. */
Promise.all(given.map(readFrames)).then(tell)

async function readFrames({ type, base64 }) {
  const decoder = new ImageDecoder({ type, data: Uint8Array.from(atob(base64), letter => letter.charCodeAt(0)) })
  // Without a running timer, the virtual time of the page would end while the decoder works.
  const busy = new MessageChannel()
  busy.port1.onmessage = () => busy.port2.postMessage(0)
  busy.port2.postMessage(0)
  await Promise.all([decoder.tracks.ready, decoder.completed])
  const frames = []
  for (let frameIndex = 0; frameIndex < decoder.tracks.selectedTrack.frameCount; frameIndex += 1) {
    const { image } = await decoder.decode({ frameIndex })
    const context = new OffscreenCanvas(image.displayWidth, image.displayHeight).getContext('2d')
    context.drawImage(image, 0, 0)
    const pixels = new Uint32Array(context.getImageData(0, 0, image.displayWidth, image.displayHeight).data.buffer)
    frames.push({
      ms: image.duration / 1000,
      checksum: pixels.reduce((sum, pixel) => (Math.imul(sum, 31) + pixel) | 0, 0),
    })
    image.close()
  }
  busy.port1.close()
  return frames
}
