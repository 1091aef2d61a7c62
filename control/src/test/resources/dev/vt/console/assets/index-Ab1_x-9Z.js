// A stand-in for the console bundle; the repetition makes it compressible.
// A stand-in for the console bundle; the repetition makes it compressible.
// A stand-in for the console bundle; the repetition makes it compressible.
// A stand-in for the console bundle; the repetition makes it compressible.
