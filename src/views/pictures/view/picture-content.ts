/** The elements of a picture, and its height. */
export interface PictureContent {
  readonly element: SVGElement;
  readonly height: number;
  /** The text alternative. By default it says what each node is. */
  readonly description?: string;
}
